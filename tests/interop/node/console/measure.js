// Measures the first view of a new member, seven times: node console/measure.js
import {launchChromium} from '../chromium.js';
import {Server} from '../server.js';
import {options} from './support/cluster.js';
import {firstView} from './support/first-view.js';

const browser = await launchChromium();
const server = new Server(undefined, options());
try {
  await server.start();
  const runs = [];
  while (runs.length < 7) runs.push(await firstView(browser, server.address, 3000));
  console.table(runs);
  console.log('median:', runs.sort((a, b) => a.millis - b.millis)[3]);
} finally {
  await Promise.all([browser.close(), server.remove()]);
}
