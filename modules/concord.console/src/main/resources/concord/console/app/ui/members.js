// The table of members, on the overview and on the members page.
import {count, NONE} from '../lib/format.js';
import {html} from '../lib/preact.js';
import {useSession} from '../session.js';
import {Badge, Table} from './layout.js';

export function MemberTable({actions}) {
  const {status, members, error} = useSession();
  const isCurrent = status.members && !error;
  const isThis = member => member.id === status.node;
  const role = member => {
    if (!isCurrent) return html`<${Badge}>unknown<//>`;
    if (member.lag_entries === null) return html`<${Badge} tone="bad">unreachable<//>`;
    return html`<${Badge} tone=${member.role === 'leader' ? 'accent' : ''}>${member.role}<//>`;
  };
  const columns = {
    Member: member =>
      html`<b>${member.id}</b> ${isThis(member) && html`<small>this member</small>`}`,
    Role: role,
    Lag: ({lag_entries: lag}) =>
      isCurrent && lag !== null ? count(lag, 'entry', 'entries') : NONE,
    'Raft address': member => member.address ?? 'no network',
    // Members do not report their versions to each other.
    Version: member => (isThis(member) ? status.version : NONE),
    Actions: isCurrent && actions,
  };
  return html`
    <${Table} label="Members" columns=${columns} id="id" rows=${members}
      empty="Only a leader can list the members, and none responds." />`;
}
