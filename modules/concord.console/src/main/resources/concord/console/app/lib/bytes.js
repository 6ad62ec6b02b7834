// Conversions between an entry's value, bytes and text.
import {pretty} from './json.js';

export const utf8 = text => new TextEncoder().encode(text);

export const toBase64 = bytes =>
  btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(''));

export function fromBase64(text) {
  const binary = atob(text);
  return new Uint8Array(binary.length).map((_, at) => binary.charCodeAt(at));
}

export const bytesOf = ({value, encoding}) =>
  encoding ? fromBase64(JSON.parse(value)) : utf8(value);

/** The value as text, or undefined if it is binary. */
export function textOf(entry) {
  if (!entry.encoding) return entry.value.startsWith('"') ? JSON.parse(entry.value) : entry.value;
  try {
    const text = new TextDecoder('utf-8', {fatal: true, ignoreBOM: true}).decode(bytesOf(entry));
    return /[\0-\x08\x0e-\x1f]/.test(text) ? undefined : text;
  } catch {
    return undefined;
  }
}

export function hexDump(bytes) {
  const hex = (number, width) => number.toString(16).padStart(width, '0');
  const lines = [];
  for (let at = 0; at < bytes.length; at += 16) {
    const row = [...bytes.subarray(at, at + 16)];
    const digits = row.map(byte => hex(byte, 2)).join(' ');
    const letters = String.fromCharCode(...row).replace(/[^ -~]/g, '.');
    lines.push(`${hex(at, 6)}  ${digits.padEnd(47)}  ${letters}`);
  }
  return lines.join('\n');
}

/** The most readable multi-line form of a value. */
export const readable = entry =>
  entry.encoding ? (textOf(entry) ?? hexDump(bytesOf(entry))) : pretty(entry.value);
