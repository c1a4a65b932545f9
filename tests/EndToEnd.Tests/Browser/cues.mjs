// Runs in the page. Loads a video with captions, and reports the frame and the cues that a player shows at a position.
globalThis.loadVideo = async (name, manifest) => {
  const video = document.body.appendChild(document.createElement('video'));
  video.muted = true;
  if (name === 'hls.js') {
    const hls = new Hls({ subtitlePreference: { lang: 'en' } });
    hls.loadSource(manifest);
    hls.attachMedia(video);
  } else {
    const player = new shaka.Player();
    await player.attach(video);
    await player.load(manifest, 0, 'application/x-mpegurl');
    player.selectTextTrack(player.getTextTracks()[0]);
  }

  const track = () => [...video.textTracks].find(each => each.mode === 'showing' && each.cues?.length);
  const pause = () => new Promise(resolve => setTimeout(resolve, 100));
  for (let i = 0; i < 600 && !(track() && video.readyState > 1); i++) await pause();
  await video.play();
  video.pause();
  const canvas = document.createElement('canvas').getContext('2d');
  // Polled, because Chromium sometimes leaves out the frame callback after a seek in a paused video.
  const frameTime = () => {
    const frame = new VideoFrame(video);
    const { timestamp } = frame;
    frame.close();
    return timestamp;
  };
  globalThis.shownAt = async seconds => {
    const before = frameTime();
    video.currentTime = seconds;
    while (video.seeking || frameTime() === before) await pause();
    await pause();
    canvas.drawImage(video, 0, 0);
    const colour = canvas.getImageData(8, 8, 1, 1).data[0] > 128 ? 'white' : 'black';
    return [colour, ...[...track().activeCues].map(cue => cue.getCueAsHTML().textContent)].join(' ');
  };
};
