// Roles and their grants.
import {del, post} from '../../api/http.js';
import {html} from '../../lib/preact.js';
import {Action} from '../../ui/action.js';
import {Checks, Field, Rows} from '../../ui/form.js';
import {Card, LoadedTable} from '../../ui/layout.js';

const PERMISSIONS = ['read', 'write', 'delete', 'admin'];
const NEW_GRANT = {prefix: '', permissions: ['read']};

const inWords = ({permissions, prefix, prefix_encoding}) => html`
  <p>
    ${permissions.join(', ')} on ${prefix ? html`<code>${prefix}</code>` : 'all keys'}
    ${prefix_encoding && ' (Base64)'}
  </p>`;

/** A text field would alter a binary prefix or one with line breaks. */
const isEditable = role =>
  !role.grants.some(grant => grant.prefix_encoding || /[\r\n]/.test(grant.prefix));

export function Roles({state}) {
  const columns = {
    Name: role => html`<b>${role.name}</b> ${role.built_in && html`<small>built in</small>`}`,
    Grants: role => role.grants.map(inWords),
    Actions: role =>
      !role.built_in && [
        isEditable(role) && html`<${Edit} role=${role} />`,
        html`<${Delete} name=${role.name} />`,
      ],
  };
  return html`
    <${Card} title="Roles" actions=${state.data && html`<${Edit} others=${state.data.roles} />`}>
      <${LoadedTable} label="Roles" state=${state} list="roles" columns=${columns} id="name" />
    <//>`;
}

function Edit({role, others = []}) {
  function request({name, all}) {
    if (others.some(other => other.name === name)) throw new Error('This role already exists.');
    const grant = row => ({prefix: all(`prefix${row}`)[0], permissions: all(`permissions${row}`)});
    return post('/roles', {name, grants: all('row').map(grant)});
  }
  function view(row) {
    const {prefix, permissions} = role?.grants[row] ?? NEW_GRANT;
    return html`
      <${Field} label="Prefix" name="prefix${row}" defaultValue=${prefix} placeholder="all keys" />
      <${Checks} label="Permissions" name="permissions${row}" options=${PERMISSIONS}
        initial=${permissions} />`;
  }
  return html`
    <${Action} label=${role ? 'Edit' : 'New role'} title=${role ? 'Edit role' : 'New role'}
      confirm="Save" done="Role saved" request=${request}>
      <${Field} label="Name" name="name" defaultValue=${role?.name}
        readOnly=${Boolean(role)} required />
      <${Rows} noun="grant" initial=${role?.grants.length} view=${view} />
    <//>`;
}

const Delete = ({name}) => html`
  <${Action} label="Delete" title="Delete role ${name}?" danger done="Role deleted"
    request=${() => del(`/roles/${name}`)}>
    <p>A role can be deleted only if no token has it.</p>
  <//>`;
