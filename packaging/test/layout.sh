# Extracts the image's OCI layout to $layout, in which $config is the path of its configuration.

[ -e "$dist/heliograph-$version-image.tar" ] || skip_the_rest "this machine can't make the image"
layout=$work/layout
root=$work/root
mkdir -m 755 "$layout" "$root"
tar -C "$layout" -xf "$dist/heliograph-$version-image.tar"

# The blobs that a file of the layout names, in its order.
blobs_of() {
  grep -o 'sha256[:/][0-9a-f]\{64\}' "$layout/$1" | sed 's|sha256.|blobs/sha256/|'
}
manifest=$(blobs_of index.json)
config=$(blobs_of "$manifest" | head -n 1)

# Fills $root with the image's files.
unpack_layers() {
  for layer in $(blobs_of "$manifest" | sed 1d); do
    tar -C "$root" --numeric-owner --warning=no-unknown-keyword -xzf "$layout/$layer" || return 1
  done
}
