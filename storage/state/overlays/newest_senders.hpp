#pragma once

#include "messages/basics/ids.hpp"
#include "storage/state/formats/rows.hpp"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::storage {

/// Keeps the senders of a replica's newest messages. Each reader of a message
/// causes a notice for its sender, which would else read the log. Pure.
class newest_senders {
public:
  /// Most marks arrive within seconds. A new message can replace any old one.
  static constexpr std::size_t places = 512;

  void add(chan_t chan_no, message_seq seq, std::string_view uid) {
    all_.resize(places);
    auto& to = all_[place_of(chan_no, seq)];
    to.chan_no = chan_no;
    to.seq = seq;
    to.uid = uid;
  }

  /// Returns nothing if the sender is not known.
  std::string_view find(chan_t chan_no, message_seq seq) const {
    if (all_.empty())
      return {};
    const auto& x = all_[place_of(chan_no, seq)];
    return x.chan_no == chan_no && x.seq == seq ? x.uid : std::string_view{};
  }

  void clear() {
    all_.clear();
  }

private:
  struct sent {
    chan_t chan_no = 0;
    message_seq seq = 0;
    std::string uid;
  };

  /// The factor keeps the messages of channels with near numbers apart.
  static std::size_t place_of(chan_t chan_no, message_seq seq) {
    return ((std::size_t{chan_no} * 317) + seq) % places;
  }

  std::vector<sent> all_;
};

} // namespace jindou::storage
