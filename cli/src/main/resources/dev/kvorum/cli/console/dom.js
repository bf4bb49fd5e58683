// Builds elements. A string always becomes a text node, so nothing that a cluster stores is parsed as HTML.

function fill(element, classes, parts) {
  element.classList.add(...classes.filter(Boolean));
  for (const part of parts.flat(Infinity).filter(part => part != null && part !== false)) {
    if (part.constructor !== Object) {
      element.append(part);
      continue;
    }
    for (const [name, value] of Object.entries(part)) {
      if (typeof value === 'function') element.addEventListener(name, value);
      else if (value != null && value !== false) element.setAttribute(name, value);
    }
  }
  return element;
}

const builder = namespace => (selector, ...parts) => {
  const [tag, ...classes] = selector.split('.');
  return fill(document.createElementNS(namespace, tag), classes, parts);
};

/** html('a.quiet', {href, click: listener}, 'text', child, [children]); null and false are left out. */
export const html = builder('http://www.w3.org/1999/xhtml');
export const svg = builder('http://www.w3.org/2000/svg');

/** Changes only what differs, so that selection, focus and animations outlast a refresh. Copies no listeners. */
export function update(parent, ...parts) {
  const wanted = [...html('div', parts).childNodes];
  wanted.forEach((next, place) => {
    const shown = parent.childNodes[place];
    if (!shown) parent.append(next);
    else if (shown.isEqualNode(next)) return;
    else if (shown.nodeName !== next.nodeName || next instanceof Text) shown.replaceWith(next);
    else {
      shown.getAttributeNames().filter(name => !next.hasAttribute(name)).forEach(name => shown.removeAttribute(name));
      for (const {name, value} of next.attributes) shown.setAttribute(name, value);
      update(shown, [...next.childNodes]);
    }
  });
  while (parent.childNodes.length > wanted.length) parent.lastChild.remove();
}

export const link = (page, parameters) => `#${page}?${new URLSearchParams(parameters)}`;
export const quiet = (...parts) => html('span.quiet', parts);
export const badge = (text, tone = '') => html(`span.badge.${tone}`, text);
export const empty = (title, ...advice) => html('div.empty', html('strong', title), html('p', advice));
export const problem = text => html('p.problem', text);
export const tiles = (...parts) => html('div.tiles', parts);

export const card = (id, title, note, ...parts) =>
  html('section.card', {id}, html('div.head', html('h2', title), quiet(note)), parts);

export const tile = (title, figure, note, tone = '') =>
  html('div.tile', quiet(title), html(`strong.${tone}`, figure), quiet(note));

export const bar = (share, tone = '') =>
  html(`progress.${tone}`, {value: Number.isFinite(share) ? share.toFixed(3) : 0});

export const facts = (...pairs) =>
  html('dl', pairs.filter(Boolean).map(([name, ...value]) => [html('dt', name), html('dd', value)]));

/** A title that begins with ">" makes a column of figures. The last cell of a short row takes the rest of it. */
export function table(titles, rows) {
  const kind = column => titles[column].startsWith('>') ? 'figure' : '';
  const cell = (content, column, row) => column === row.length - 1 && row.length < titles.length
    ? html('td.prose', {colspan: titles.length - column}, content)
    : html(`td.${kind(column)}`, content);
  return html('div.scroll', html('table',
    html('thead', html('tr', titles.map((title, column) => html(`th.${kind(column)}`, title.replace('>', ''))))),
    html('tbody', rows.map(row => html('tr', row.map(cell))))));
}
