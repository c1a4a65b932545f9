apiVersion: v2
name: videoplatform
description: Video upload, transcoding, HLS playback and live streams
version: 0.1.0
kubeVersion: ">=1.31.0-0"
