// On a phone, tabs and the admins' sidebar are one row that scrolls. This brings the current link to its middle.

for (const link of document.querySelectorAll(':is(.tabs, .sidebar) > [aria-current]')) {
  const row = link.parentElement as HTMLElement;
  const [own, outer] = [link.getBoundingClientRect(), row.getBoundingClientRect()];
  row.scrollLeft += own.left - outer.left - (outer.width - own.width) / 2; // scrollIntoView would also move the page
}
