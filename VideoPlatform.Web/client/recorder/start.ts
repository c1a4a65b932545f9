// Starts the recorder on the site's page or in the window of a learning platform, or says what the browser lacks.
import { t } from '../texts.js';
import { canEncode } from './encoder.ts';
import { canShareScreen } from './inputs.ts';
import { placeInLaunch } from './launched.ts';
import { Panel, type Place } from './panel.ts';
import { tusOfSession } from './tus.ts';

const root = document.querySelector('[data-recorder]') as HTMLElement;

const placeOnSite = (): Place => ({
  tus: tusOfSession(document.body.dataset.account ?? ''),
  signIn: t('You were signed out. Sign in again with the same account in another tab.'),
  saved: (video, ending) => location.replace(`/record?video=${video}${ending ? `&ended=${ending}` : ''}`),
});

/** Returns what is lacking, if anything. */
function start(): string | undefined {
  if (!isSecureContext) return 'https';
  if (!navigator.mediaDevices || !navigator.locks || !canEncode() || !root.querySelector('canvas')?.captureStream) return 'browser';
  const place = location.pathname.startsWith('/lti/') ? placeInLaunch(root) : placeOnSite();
  if (!place) return 'launch';
  new Panel(root, place);
  root.hidden = false;
  return canShareScreen() ? undefined : 'screen';
}

document.querySelector(`[data-lacks=${start()}]`)?.removeAttribute('hidden');
