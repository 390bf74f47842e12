export default {
  iconLinks: [{ icon: 'github', href: 'SOURCES', title: 'Sources' }]
}
