// The table of members, on the overview and on the members page.
import {count, NONE} from '../lib/format.js';
import {html} from '../lib/preact.js';
import {useSession} from '../session.js';
import {Badge, Table} from './layout.js';

/** `peers` are the reports of the other members, from the vitals. */
export function MemberTable({peers = [], actions}) {
  const {status, members, error} = useSession();
  const isCurrent = status.members && !error;
  const isThis = member => member.id === status.node;
  const role = member => {
    if (!isCurrent) return html`<${Badge}>unknown<//>`;
    if (member.lag_entries === null) return html`<${Badge} tone="bad">unreachable<//>`;
    return html`<${Badge} tone=${member.role === 'leader' ? 'accent' : ''}>${member.role}<//>`;
  };
  const version = member => {
    const report = isThis(member) ? status : peers.find(peer => peer.id === member.id);
    return report?.version === null ? 'older' : report?.version || NONE;
  };
  const columns = {
    Member: member =>
      html`<b>${member.id}</b> ${isThis(member) && html`<small>this member</small>`}`,
    Role: role,
    Lag: ({lag_entries: lag}) =>
      isCurrent && lag !== null ? count(lag, 'entry', 'entries') : NONE,
    'Raft address': member => member.address ?? 'no network',
    Version: version,
    Actions: isCurrent && actions,
  };
  return html`
    <${Table} label="Members" columns=${columns} id="id" rows=${members}
      empty="Only a leader can list the members, and none responds." />`;
}
