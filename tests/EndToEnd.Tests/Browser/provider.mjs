// An OpenID provider on loopback: node provider.mjs PORT REDIRECT_URI. Anyone signs in with a name, and is in the group "staff".
import { createServer } from 'node:http';
import Provider from 'oidc-provider';

const [port, redirect] = process.argv.slice(2);
const issuer = `http://127.0.0.1:${port}`;
const provider = new Provider(issuer, {
  clients: [{ client_id: 'videoplatform', client_secret: 'the secret of the client', redirect_uris: [redirect] }],
  claims: { email: ['email', 'email_verified'], profile: ['groups'] },
  pkce: { required: () => true },
  findAccount: (_, sub) => ({
    accountId: sub,
    claims: () => ({ sub, email: `${sub}@example.com`, email_verified: true, groups: ['staff'] }),
  }),
  // The package's own pages load fonts from the internet.
  features: { devInteractions: { enabled: false } },
  renderError: (context, error) => Object.assign(context, { body: error }),
});

async function interact(request, response) {
  const accountId = new URL(request.url, issuer).searchParams.get('name');
  if (!accountId) {
    response.setHeader('Content-Type', 'text/html');
    return response.end('<form><label>Name at the provider <input name="name"></label><button>Allow</button></form>');
  }

  const grant = new provider.Grant({ accountId, clientId: 'videoplatform' });
  grant.addOIDCScope('openid email profile');
  await provider.interactionFinished(request, response, { login: { accountId }, consent: { grantId: await grant.save() } });
}

const serve = provider.callback();
const server = createServer((request, response) => (request.url.startsWith('/interaction/') ? interact : serve)(request, response));
server.listen(Number(port), '127.0.0.1', () => console.log('listening'));
process.stdin.on('end', () => process.exit()).resume();
