#include "actors/pools/pusher/round_writer.hpp"

#include "actors/pools/pusher/presence.hpp"
#include "actors/sessions/frame_encoder.hpp"
#include "actors/sessions/recv_memory.hpp"
#include "messages/wire/json/json_text.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace jindou::actors {

namespace {

/// Other chats wait for one slice. It takes about 50 µs for this many watchers
/// who share a block, and about 1 ms for this many bytes of encryption.
constexpr std::size_t slice_watchers_max = 256;
constexpr std::size_t slice_own_bytes_max = 256 << 10;

/// Returns the EVENT that tells a watcher of skipped pushes. It is empty for a
/// client that cannot read it.
shared_bytes skip_notice_for(const watcher& x, const channel_key& chat) {
  byte_vector json;
  wire::json_writer writer{json};
  writer.text("channel_id", chat.id);
  writer.number("channel_type", chat.type);
  writer.close();
  if (!reads_event(*x.to, *x.who, false))
    return {};
  return encoded_frame(
    *x.who, x.to->transport().websocket,
    wire::event_frame{{}, {}, "messages_skipped", 0, as_text(json)});
}

shared_bytes joined_blocks(std::span<const shared_bytes> all) {
  if (all.size() == 1)
    return all.front();
  std::size_t size = 0;
  for (const auto& x : all)
    size += x.size();
  auto owner = recv_memory::make(size);
  auto* at = owner.get();
  for (const auto& x : all)
    at = std::ranges::copy(x.span(), at).out;
  return {owner, owner.get(), size};
}

} // namespace

round_writer::round_writer(watcher_round x, std::int64_t now_ms)
    : round_(std::move(x)), rest_(*round_.watchers), began_ms_(now_ms) {
  // nop
}

void round_writer::revise(recent_revisions& by, std::int64_t now_ms) {
  for (auto& x : round_.contents)
    if (auto latest = by.current(x, now_ms); latest != x) {
      x = std::move(latest);
      encodings_.clear();
    }
}

void round_writer::write_slice(recv_writer& with, const offer_fun& offer) {
  const auto offer_any = [&](const watcher& x, const watched_frames& block) {
    if (block.frames.size() > 0)
      offer(x, block);
  };
  std::vector<const watcher*> own;
  std::size_t n = 0;
  for (const auto& x :
       rest_.first(std::min(rest_.size(), slice_watchers_max))) {
    ++n;
    if (can_share(x)) {
      if (!encoding_for(x).shared)
        encoding_for(x).shared = encode(with, std::array{&x}).front();
      offer_any(x, *encoding_for(x).shared);
      continue;
    }
    own.push_back(&x);
    if (own.size() * round_.weight >= slice_own_bytes_max)
      break;
  }
  rest_ = rest_.subspan(n);
  if (own.empty())
    return;
  const auto blocks = encode(with, own);
  for (std::size_t i = 0; i < own.size(); ++i)
    offer_any(*own[i], blocks[i]);
}

round_writer::encoding& round_writer::encoding_for(const watcher& x) {
  const kind of{recv_writer::dialect_of(*x.to, *x.who),
                x.to->wants_message_updates()};
  const auto at = std::ranges::find(encodings_, of, &encoding::of);
  if (at != encodings_.end())
    return *at;
  return encodings_.emplace_back(
    encoding{of, skip_notice_for(x, round_.contents.front()->channel), {}});
}

bool round_writer::can_share(const watcher& x) const {
  return !x.who->encrypted && !x.is_ended && x.from <= round_.first
         && x.until >= round_.first + round_.contents.size()
         && std::ranges::all_of(round_.contents, [&x](const auto& one) {
              return is_as_for_others(*one, x.who->uid, *x.to);
            });
}

bool round_writer::gets(const watcher& x, std::size_t index) const {
  const auto& content = *round_.contents[index];
  return x.gets(content, round_.first + index)
         && can_read(*x.to, *x.who, content);
}

/// Takes one push at a time, because `with` encrypts it for several receivers
/// at once.
std::vector<watched_frames>
round_writer::encode(recv_writer& with, std::span<const watcher* const> all) {
  std::vector<watched_frames> res(all.size());
  std::vector<std::vector<shared_bytes>> blocks(all.size());
  std::vector<presence::device> devices;
  for (std::size_t i = 0; i < all.size(); ++i) {
    devices.push_back({all[i]->to, all[i]->who});
    res[i].skip_notice = encoding_for(*all[i]).skip_notice;
    res[i].made_ms = began_ms_;
    if (round_.follows_skip)
      blocks[i].push_back(res[i].skip_notice);
  }
  for (std::size_t index = 0; index < round_.contents.size(); ++index) {
    const bool is_event = round_.contents[index]->event != nullptr;
    with.begin(round_.contents[index]);
    with.for_each(devices, [&](const presence::device& one) {
      const auto i = static_cast<std::size_t>(&one - devices.data());
      if (!gets(*all[i], index))
        return;
      const auto& block = with.write(one.who->uid, *one.to, *one.who);
      blocks[i].push_back(block.bytes);
      (is_event ? res[i].events : res[i].messages) += block.frames.size();
    });
  }
  for (std::size_t i = 0; i < all.size(); ++i)
    res[i].frames = joined_blocks(blocks[i]);
  return res;
}

} // namespace jindou::actors
