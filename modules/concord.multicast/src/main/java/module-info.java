/// Discovery of members on a local network by signed multicast.
module concord.multicast {}
