// Suggests the names of time zones.
document.getElementById('zones')?.append(...Intl.supportedValuesOf('timeZone').map(name => new Option(name)));

export {};
