// Publishes a video and an audio track by WHIP (RFC 9725).
import { t } from '../texts.js';

/** What the ingest accepts, best first. Browsers would choose VP8. */
const videoCodecs = ['video/H264', 'video/AV1'];

export class WhipSession {
  readonly #peer = new RTCPeerConnection({ bundlePolicy: 'max-bundle' });
  readonly #video: RTCRtpTransceiver;
  #address?: string | null;

  constructor(video: MediaStreamTrack, audio: MediaStreamTrack, onState: (state: 'connected' | 'lost') => void) {
    const streams = [new MediaStream([video, audio])];
    this.#video = this.#peer.addTransceiver(video, { direction: 'sendonly', streams, sendEncodings: [{ maxBitrate: 4_000_000 }] });
    this.#peer.addTransceiver(audio, { direction: 'sendonly', streams, sendEncodings: [{ maxBitrate: 128_000 }] });
    this.#peer.onconnectionstatechange = () => {
      const transport = this.#video.sender.transport;
      // The server's goodbye closes only the transport. The connection would fail many seconds later.
      if (transport) transport.onstatechange = () => transport.state === 'closed' && onState('lost');
      if (this.#peer.connectionState === 'connected') onState('connected');
      if (this.#peer.connectionState === 'failed') onState('lost');
    };
  }

  async open(url: string, key: string): Promise<void> {
    const known = RTCRtpSender.getCapabilities('video')?.codecs ?? [];
    const codecs = videoCodecs.flatMap(type => known.filter(codec => codec.mimeType === type));
    if (codecs.length === 0) throw new Error(t('This browser can send neither H.264 nor AV1.'));
    this.#video.setCodecPreferences(codecs);

    // The offer needs no candidates: the server learns the browser's address from its first packet.
    await this.#peer.setLocalDescription();
    const response = await fetch(url, {
      method: 'POST',
      headers: { Authorization: `Bearer ${key}`, 'Content-Type': 'application/sdp' },
      body: this.#peer.localDescription?.sdp,
      credentials: 'omit',
      signal: AbortSignal.timeout(30_000),
    }).catch(() => undefined);
    if (!response || response.status >= 500)
      throw new Error(t('The platform is unavailable at the moment. Nothing was changed; try again.'));
    if (!response.ok) throw new Error(t('The broadcast was refused. Another encoder may be sending, or no worker is free.'));
    this.#address = response.headers.get('Location');
    await this.#peer.setRemoteDescription({ type: 'answer', sdp: await response.text() });

    // Each change of the frame size would restart the platform's encoder.
    const { sender } = this.#video;
    await sender.setParameters({ ...sender.getParameters(), degradationPreference: 'maintain-resolution' });
  }

  show(video: MediaStreamTrack): Promise<void> {
    return this.#video.sender.replaceTrack(video);
  }

  close(): void {
    this.#peer.close();
    if (this.#address) fetch(this.#address, { method: 'DELETE', credentials: 'omit', keepalive: true }).catch(() => undefined);
    this.#address = undefined;
  }
}
