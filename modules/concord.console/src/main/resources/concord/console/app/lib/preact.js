// Re-exports the libraries that index.html loads. Their ES modules would need an inline import
// map, which the Content-Security-Policy forbids.
const {preact, preactHooks, htm} = globalThis;

export const html = htm.bind(preact.h);
export const {createContext, render} = preact;
export const {useContext, useEffect, useId, useLayoutEffect, useMemo, useRef, useState} =
  preactHooks;
