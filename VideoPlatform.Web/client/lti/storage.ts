// Keeps a login's secret until its launch, without a cookie: in the platform's postMessage storage, and in the window's own.
/** Storing has a fallback. Reading has none, so it outwaits a course page that is busy loading. */
const answerWithinMs = { 'lti.put_data': 2000, 'lti.get_data': 15_000 };

type Subject = keyof typeof answerWithinMs;

/** `platform` is on the origin of its authorization endpoint, and `storage` is its lti_storage_target. */
export type Login = { platform?: string; storage?: string; state?: string };

function frameOf(name: string): Window {
  try {
    return (name !== '_parent' && (parent as unknown as Record<string, Window>)[name]) || parent;
  } catch {
    return parent; // it has no frame of that name
  }
}

function askPlatform({ platform, storage, state }: Login, subject: Subject, value?: string): Promise<{ value?: string } | undefined> {
  if (!platform || self === top) return Promise.resolve(undefined);
  const { origin } = new URL(platform);
  const id = `${subject}-${state}`;
  return new Promise(resolve => {
    addEventListener('message', event => {
      const isAnswer = event.origin === origin && event.data?.subject === `${subject}.response` && event.data.message_id === id;
      if (isAnswer) resolve(event.data.error ? undefined : event.data);
    });
    setTimeout(() => resolve(undefined), answerWithinMs[subject]);
    frameOf(storage || '_parent').postMessage({ subject, message_id: id, key: `lti-${state}`, value }, origin);
  });
}

/** Blackboard names its storage frame only at the login, so the state carries that name to the launch. */
export const stateOf = ({ state, storage = '' }: Login): string => (/^[\w.-]{1,64}$/.test(storage) ? `${state}.${storage}` : `${state}`);

/** Returns false if there is no place for it. */
export async function put(login: Login, secret: string): Promise<boolean> {
  const isKept = Boolean(login.storage && (await askPlatform(login, 'lti.put_data', secret)));
  try {
    sessionStorage.setItem(`lti-${login.state}`, secret);
    return true;
  } catch {
    return isKept;
  }
}

export async function take(login: Login): Promise<string | undefined> {
  try {
    const own = sessionStorage.getItem(`lti-${login.state}`);
    sessionStorage.removeItem(`lti-${login.state}`);
    if (own) return own;
  } catch {
    // The browser denies this frame all storage.
  }
  const storage = login.storage || login.state?.split('.').slice(1).join('.');
  return (await askPlatform({ ...login, storage }, 'lti.get_data'))?.value;
}
