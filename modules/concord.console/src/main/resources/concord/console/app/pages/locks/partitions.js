// The groups of partitions, and what each member owns.
import {sharesOf} from '../../api/partitions.js';
import {NONE, ranges, shorten} from '../../lib/format.js';
import {html} from '../../lib/preact.js';
import {useSession} from '../../session.js';
import {Badge, Card, Loaded, PagedTable} from '../../ui/layout.js';
import {leaseLink} from '../../ui/value.js';
import {Revoke} from './leases.js';

function stateOf({lease, isOut, numbers}) {
  if (!lease) return html`<${Badge} tone="warn">no owner<//>`;
  if (isOut) return html`<${Badge} tone="warn">stays out<//>`;
  return numbers.length ? html`<${Badge} tone="good">owns<//>` : html`<${Badge}>waits<//>`;
}

const revokeOf = ({group, holder, lease}) => html`
  <${Revoke} id=${lease} title="Take ${shorten(holder)} out of the group ${group}?" />`;

export function Partitions({state}) {
  const {may, maySomewhere} = useSession();
  const columns = {
    Group: share => html`<code>${share.group}</code>`,
    State: stateOf,
    Client: ({holder}) => (holder ? html`<code>${shorten(holder)}</code>` : NONE),
    Share: ({numbers, count}) => `${numbers.length} of ${count}`,
    Partitions: share => html`<code>${ranges(share.numbers)}</code>`,
    Lease: ({lease}) => (lease ? leaseLink(lease) : NONE),
    Actions:
      maySomewhere('delete') &&
      (share => share.lease && may('delete', share.key) && revokeOf(share)),
  };
  const view = ({holds, unreadable}) => html`
    <${PagedTable} label="Partitions" columns=${columns} rows=${sharesOf(holds)}
      empty=${unreadable.length ? 'Your token sees no groups.' : 'No group has members.'} />`;
  return html`<${Card} title="Partitions"><${Loaded} state=${state} view=${view} /><//>`;
}
