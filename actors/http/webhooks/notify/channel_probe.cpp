#include "actors/http/webhooks/notify/channel_probe.hpp"

#include "actors/chat/history/api/message_json.hpp"
#include "actors/http/webhooks/notify/skipped_list.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::webhooks {

namespace {

/// A client can send several rejected messages in a row. But a back end that is
/// down must not get many requests.
constexpr unsigned probe_steps_per_round = 8;

/// The messages of all channels that one step reads to find the next one.
constexpr std::size_t probe_page_size = 100;

} // namespace

channel_probe::channel_probe(const feed_services& services, hook which,
                             log_positions& positions, accepted_fun on_accepted)
    : services_(services),
      which_(which),
      positions_(positions),
      on_accepted_(std::move(on_accepted)) {
  // nop
}

void channel_probe::begin(group_id group, std::uint32_t chan_no) {
  if (busy_)
    return;
  group_ = group;
  chan_no_ = chan_no;
  steps_left_ = probe_steps_per_round;
}

held_channel* channel_probe::blocked_channel() {
  if (!positions_.leads(group_))
    return nullptr;
  auto& held = positions_.progress(group_).held;
  auto i = held.find(chan_no_);
  return i != held.end() && i->second.blocked ? &i->second : nullptr;
}

bool channel_probe::step() {
  auto* held = steps_left_ > 0 ? blocked_channel() : nullptr;
  if (held == nullptr) {
    steps_left_ = 0;
    return false;
  }
  const auto from = std::max(held->probed, held->passed + 1);
  const auto end = std::min(held->last, positions_.progress(group_).passed);
  // The messages before an accepted one can all be skipped, so they must fit
  // into the list. The next round starts again, because the back end may have
  // been down during this one.
  if (from >= end || held->probes >= skipped_list::entries_max) {
    held->probed = held->probes = steps_left_ = 0;
    return false;
  }
  --steps_left_;
  busy_ = true;
  services_.loop->start(read_next(from, end));
  return true;
}

waiting<void> channel_probe::read_next(record::log_index from,
                                       record::log_index end) {
  log_page_request query;
  query.page.cursors.push_back({group_, from});
  query.messages_max = probe_page_size;
  auto page = co_await services_.call().read_local(std::move(query));
  busy_ = false;
  auto* held = blocked_channel();
  if (!page || held == nullptr)
    co_return;
  keep_notified(page->messages, which_, *services_.config);
  const auto next
    = std::ranges::find_if(page->messages, [&](const logged_message& x) {
        return x.stored.body.chan_no == chan_no_ && x.index <= end;
      });
  if (next == page->messages.end()) {
    held->probed = std::min(page->cursors.front().passed, end);
    co_return;
  }
  held->probed = next->index;
  ++held->probes;
  send(*next);
}

void channel_probe::send(const logged_message& x) {
  auto done = [this, index = x.index,
               sent_ms = services_.steady_ms()](const response& answer) {
    busy_ = false;
    if (answer.taken() || is_outage(answer)
        || is_slow_failure(services_.steady_ms() - sent_ms))
      steps_left_ = 0;
    if (!answer.taken())
      return;
    if (auto* held = blocked_channel())
      held->accepted_ahead = index;
    on_accepted_(group_, sent_ms);
  };
  busy_ = true;
  services_.post(
    which_,
    '[' + http::notified_json(x.channel, x.stored, x.verdict, *services_.config)
      + ']',
    std::move(done));
}

} // namespace jindou::actors::webhooks
