// Loads the overview with an empty cache and reports its size and time.
import {PATIENCE_MS} from './cluster.js';

/** `settleMs` lets the new window finish opening, which would otherwise compete for the CPU. */
export async function firstView(browser, address, settleMs = 0) {
  const page = await browser.newPage();
  page.setDefaultTimeout(PATIENCE_MS);
  // The view is complete in the first frame that has the charts and the events.
  await page.addInitScript(() => {
    window.complete = new Promise(function check(resolve) {
      const isThere = document.querySelector('main:has(canvas) table[aria-label=Events]');
      requestAnimationFrame(() => (isThere ? resolve(performance.now()) : check(resolve)));
    });
  });
  await page.waitForTimeout(settleMs);
  await page.goto(`${address}/console`);
  const result = await page.evaluate(async () => {
    const millis = Math.round(await window.complete);
    const loads = ['navigation', 'resource'].flatMap(type => performance.getEntriesByType(type));
    return {
      millis,
      requests: loads.length,
      bytes: loads.reduce((sum, load) => sum + load.transferSize, 0),
    };
  });
  await page.close();
  return result;
}
