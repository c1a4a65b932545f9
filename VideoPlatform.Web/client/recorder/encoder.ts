// Chooses how the browser encodes. Each of these formats can be played up to wherever its bytes end.

/** H.264 comes first, because devices have encoders for it. MP4 comes last, because browsers hold it back until the next key frame. */
const types = ['video/webm;codecs=h264,opus', 'video/webm;codecs=vp8,opus', 'video/webm', 'video/mp4'];

/** What a killed browser loses, apart from what its encoder holds. */
export const sliceMs = 1000;

const audioBitsPerSecond = 128_000;

const type = () => types.find(each => globalThis.MediaRecorder?.isTypeSupported(each));

export const canEncode = (): boolean => type() !== undefined;

export const fileExtension = (): string => (type()?.includes('webm') ? 'webm' : 'mp4');

export function encoderOf(video: MediaStreamTrack, audio: MediaStreamTrack | undefined, pixels: number): MediaRecorder {
  const options = {
    mimeType: audio ? type() : type()?.replace(',opus', ''),
    videoBitsPerSecond: Math.round(2_200_000 * (pixels / (1280 * 720)) ** 0.75), // below the cap of each rung
    audioBitsPerSecond,
    videoKeyFrameIntervalDuration: 2000, // the platform divides its work at key frames
  };
  return new MediaRecorder(new MediaStream(audio ? [video, audio] : [video]), options);
}
