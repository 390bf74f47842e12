#!/usr/bin/env bash
# Draws the plots of the benchmark pages from the tables beside them. Needs gnuplot.
set -euo pipefail
cd "$(dirname "$0")/../docs"

# Prints the rows of the first table after a heading, separated by tabs: the label, and the first number of each other cell.
rows() {
  awk -F ' *[|] *' -v heading="$2" '
    $0 == heading { found = 1 }
    found && /^\| ---/ { inside = 1; next }
    inside && !/^\|/ { exit }
    inside && $2 != "" {
      row = $2
      gsub(/`/, "", row)
      for (i = 3; i < NF; i++) { gsub(/,/, "", $i); row = row "\t" ($i == "" ? "NaN" : $i + 0) }
      print row
    }' "$1"
}

# Draws a group of bars for each row.
#   bars IMAGE PAGE HEADING AXIS COLUMN:NAME...
bars() {
  local image="$1" data axis="$4" series plots="" colour=0
  data="$(rows "reference/$2" "$3")"
  [ -n "$data" ] || { echo "$2 has no table under '$3'." >&2; exit 1; }
  for series in "${@:5}"; do
    plots+="\$rows using ${series%%:*}:xtic(1) title '${series#*:}' linetype $((colour += 1)), "
  done
  gnuplot <<END
set terminal svg size 760,340 font 'sans-serif,13' noenhanced background 'white'
set output 'images/$image'
set datafile separator '\t'
\$rows << ROWS
$data
ROWS
set linetype 1 linecolor '#0072b2'
set linetype 2 linecolor '#e69f00'
set linetype 3 linecolor '#999999'
set linetype 4 linecolor '#56b4e9'
set style data histograms
set style fill solid noborder
set border 3
set key above
set grid ytics
set xtics nomirror rotate by -25 scale 0
set ytics nomirror
set logscale y
set yrange [0.1:]
set ylabel '$axis'
plot $plots
END
}

bars text-edits.svg benchmarks-text.md '## Time' 'µs a patch, logarithmic' 3:Scuttlegen 4:Yjs 5:Loro
