// Figures, times and bytes as people read them.

import {html} from './dom.js';

export const sum = (items, figure) => items.reduce((total, item) => total + figure(item), 0);
export const count = figure => figure == null ? '–' : Math.round(figure).toLocaleString('en');
export const plural = (figure, noun) => `${count(figure)} ${noun}${figure === 1 ? '' : 's'}`;
export const byText = new Intl.Collator('en', {numeric: true}).compare;
export const latency = us => us ? `${+(us / 1000).toFixed(2)} ms` : '–';

export function size(bytes) {
  if (bytes == null) return '–';
  const power = Math.min(5, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  const figure = bytes / 1024 ** power;
  return `${+figure.toFixed(figure < 100 ? 1 : 0)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'][power]}`;
}

export function duration(seconds) {
  const units = [[86400, 'days'], [3600, 'h'], [60, 'min']];
  const [length, unit] = units.find(([length]) => seconds >= 2 * length) ?? [1, 's'];
  return `${count(seconds / length)} ${unit}`;
}

/** By the browser's clock; the tooltip has the time itself. */
export function when(time) {
  const date = new Date(time ?? NaN);
  if (Number.isNaN(+date)) return '–';
  const seconds = (Date.now() - date) / 1000;
  return html('time', {title: date.toISOString()},
    seconds < 0 ? `in ${duration(-seconds)}` : `${duration(seconds)} ago`);
}

export const bytesOf = base64 => Uint8Array.from(atob(base64), letter => letter.charCodeAt(0));
export const base64Of = text =>
  btoa(Array.from(new TextEncoder().encode(text), byte => String.fromCharCode(byte)).join(''));

/** Null unless the bytes are UTF-8. */
export function textOf(base64) {
  try {
    return new TextDecoder('utf-8', {fatal: true, ignoreBOM: true}).decode(bytesOf(base64));
  } catch {
    return null;
  }
}

/** Text with its invisible characters spelled out, or other bytes in hexadecimal. */
export function readable(base64) {
  const spelled = letter => `\\u{${letter.codePointAt(0).toString(16)}}`;
  return textOf(base64)?.replace(/(?![\n\t\u200d])[\p{Cc}\p{Cf}]/gu, spelled)
    ?? Array.from(bytesOf(base64), byte => byte.toString(16).padStart(2, '0')).join(' ');
}
