#!/usr/bin/env bash
# Takes the template "worker" through two simulated years, and plots its figures into artifacts/years. Fails if one of them keeps growing,
# or if an acknowledged update is lost. Needs npm, nats-server, a C compiler and gnuplot. Arguments go to "dotnet run".
set -euo pipefail
cd "$(dirname "$0")/.."
command -v gnuplot >/dev/null || { echo "gnuplot is missing. On Debian, install gnuplot-nox." >&2; exit 1; }

figures=artifacts/years/24-months
rm -f "$figures".*
status=0
dotnet run --project tests/Scuttlegen.PackageTests --configuration Release "$@" -- \
  --filter-method '*Two_years_with_Native_AOT' --fail-skips on --no-progress || status=$?
[ -e "$figures.csv" ] || exit 1

gnuplot <<END
set terminal svg size 760,440 font 'sans-serif,13' noenhanced background 'white'
set output '$figures.svg'
set datafile separator ','
set multiplot layout 2,2
set border 3
set key above
set grid ytics
set tics nomirror
set xlabel 'month'
set xtics 6
set xrange [0:24]
set yrange [0:]
do for [n = 2:5] { plot '$figures.csv' using 1:n with lines linewidth 2 linecolor '#0072b2' title columnheader(n) }
END
echo "The figures are in $figures.csv and $figures.svg."
exit "$status"
