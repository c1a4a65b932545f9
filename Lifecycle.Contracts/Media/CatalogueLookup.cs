namespace Lifecycle.Contracts.Media;

public static class CatalogueLookup
{
    extension(Catalogue catalogue)
    {
        public IEnumerable<Track> Tracks => catalogue.Video.Concat<Track>(catalogue.Audio).Concat(catalogue.Alternatives ?? []);

        /// <summary>Adds uploaded audio descriptions. HLS needs a default track, and different labels.</summary>
        public Catalogue WithDescriptions(IEnumerable<AudioRendition> descriptions)
        {
            var audio = catalogue.Audio.ToList();
            foreach (var track in descriptions)
            {
                var label = track.Label;
                for (var number = 2; audio.Exists(other => other.Label == label); number++)
                {
                    label = $"{track.Label} ({number})";
                }

                audio.Add(track with { Label = label, IsDefault = audio.Count == 0 });
            }

            return catalogue with
            {
                Audio = audio,
            };
        }

        /// <returns>The object, or <see langword="null"/> if the catalogue has no such version, track or index.</returns>
        public StoredObject? Find(SegmentId id)
        {
            if (id.Version != catalogue.Version || catalogue.Tracks.FirstOrDefault(track => track.Name == id.Track) is not { } track)
            {
                return null;
            }
            if (id.Index is not { } index)
            {
                return track.Init;
            }
            return index < track.Segments.Count ? track.Segments[index].Object : null;
        }

        /// <summary>Every object of the version, without duplicates.</summary>
        public IEnumerable<StoredObject> Objects =>
            catalogue
                .Tracks.SelectMany(track => track.Segments.Select(segment => segment.Object).Prepend(track.Init))
                .Concat(new[] { catalogue.Poster, catalogue.Storyboard?.Sprite }.OfType<StoredObject>());
    }
}
