// Tokens, above the roles that they refer to.
import {del, get, post} from '../../api/http.js';
import {dateTime} from '../../lib/format.js';
import {useCall} from '../../lib/hooks.js';
import {html} from '../../lib/preact.js';
import {useSession} from '../../session.js';
import {Action, Copyable} from '../../ui/action.js';
import {Checks, Field, Seconds} from '../../ui/form.js';
import {Badge, Card, LoadedTable, Notice, Page} from '../../ui/layout.js';
import {Roles} from './roles.js';

export default function Access() {
  const own = useSession().identity.data.token;
  const tokens = useCall(get('/tokens'));
  const roles = useCall(get('/roles'));
  const columns = {
    Name: ({id, name}) => html`<b>${name}</b> ${id === own?.id && html`<small>yours</small>`}`,
    Id: token => html`<code>${token.id}</code>`,
    Roles: token => token.roles.map(role => html`<${Badge}>${role}<//>`),
    Created: token => dateTime(token.created_at),
    Expires: token => (token.expires_at ? dateTime(token.expires_at) : 'never'),
    Actions: token => html`<${Revoke} token=${token} isOwn=${token.id === own?.id} />`,
  };
  const create = roles.data && html`<${Create} roles=${roles.data.roles} />`;
  const unchecked = html`
    <${Notice} tone="warn">
      Tokens are not checked until you set auth.enabled or run etcdctl auth enable.
    <//>`;
  return html`
    <${Page} title="Tokens and roles"
      about="A token has roles. A role grants permissions on key prefixes.">
      ${!own && unchecked}
      <${Card} title="Tokens" actions=${create}>
        <${LoadedTable} label="Tokens" state=${tokens} list="tokens" columns=${columns} id="id"
          empty="No tokens." />
      <//>
      <${Roles} state=${roles} />
      <${EtcdUsers} />
    <//>`;
}

function EtcdUsers() {
  const {servesEtcd} = useSession();
  const state = useCall(get('/etcd/users'));
  if (!servesEtcd && !state.data?.users.length) return null;
  const columns = {
    Name: user => html`<b>${user.name}</b>`,
    Roles: user => user.roles.map(role => html`<${Badge}>${role}<//>`),
  };
  return html`
    <${Card} title="Users of etcd's API">
      <p class="muted">These have roles of their own. Manage both with etcdctl.</p>
      <${LoadedTable} label="Users" state=${state} list="users" columns=${columns} id="name"
        empty="No users." />
    <//>`;
}

function Create({roles}) {
  const request = ({name, ttl, all}) =>
    post('/tokens', {name, roles: all('roles'), ttl: ttl ? Number(ttl) : undefined});
  const result = ({token}) => html`
    <${Notice} tone="warn">Copy the secret now. It cannot be shown again.<//>
    <${Copyable} text=${token} />`;
  return html`
    <${Action} label="New token" confirm="Create" primary request=${request} result=${result}>
      <${Field} label="Name" name="name" required />
      <${Checks} label="Roles" name="roles" options=${roles.map(role => role.name)} />
      <${Seconds} label="Lifetime in seconds" placeholder="unlimited" />
    <//>`;
}

const Revoke = ({token, isOwn}) => html`
  <${Action} label="Revoke" title="Revoke token ${token.name}?" danger done="Token revoked"
    request=${() => del(`/tokens/${token.id}`)}>
    <p>Clients that use it lose access at once.</p>
    ${isOwn && html`<${Notice} tone="warn">You are signed in with this token.<//>`}
  <//>`;
