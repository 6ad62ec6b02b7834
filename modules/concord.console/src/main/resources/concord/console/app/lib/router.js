// Routes live in the fragment (#/keys?prefix=a/), so the console works under any path.
import {queryString} from '../api/http.js';
import {shared} from './hooks.js';

function current() {
  const [, page, query] = location.hash.match(/^#\/(\w+)(?:\?(.*))?$/) ?? [];
  return {page: page ?? 'overview', params: Object.fromEntries(new URLSearchParams(query))};
}

const route = shared(current());
addEventListener('hashchange', () => route.set(current()));

export const useRoute = route.use;
export const link = (page, params) => `#/${page}${queryString(params)}`;
export const go = (page, params) => location.assign(link(page, params));
