#include "apps/bench/live/live_client.hpp"

#include "messages/system/numbers.hpp"

#include <algorithm>
#include <utility>

namespace jindou::bench {

live_client::live_client(shared& with, std::string login, bool is_viewer)
    : web_socket(with.loop),
      with_(with),
      login_(std::move(login)),
      is_viewer_(is_viewer) {
  // nop
}

void live_client::arrive(const client::endpoint& at, std::int64_t due_ns) {
  due_ns_ = due_ns;
  connect(at);
}

void live_client::on_open() {
  send(std::exchange(login_, {}));
}

/// Centrifugo puts several texts into one frame, one in each line.
void live_client::on_text(std::string_view text) {
  while (!text.empty()) {
    const auto line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    on_line(line);
  }
}

void live_client::on_closed() {
  ++with_.tally.closed;
}

void live_client::on_line(std::string_view line) {
  if (const auto at = line.find(live_protocol::number_mark);
      at != std::string_view::npos)
    return on_message(
      leading_number<std::size_t>(line.substr(at + 1)).value_or(SIZE_MAX));
  if (line == "{}") // The ping of Centrifugo.
    return send(line);
  if (!with_.protocol.is_response(line))
    return;
  if (!with_.protocol.accepts(line))
    ++with_.tally.rejected;
  else if (++responses_ == (is_viewer_ ? 2 : 1))
    with_.tally.arrivals.add(
      static_cast<std::uint64_t>(with_.loop.read_ns - due_ns_));
  else if (is_viewer_)
    send(with_.protocol.subscribe());
}

void live_client::on_message(std::size_t number) {
  auto& tally = with_.tally;
  if (!is_viewer_ || number < tally.first || number >= tally.due_ns.size())
    return;
  if (number >= seen_.size())
    seen_.resize(number + 512);
  if (seen_[number])
    ++tally.duplicates;
  else
    tally.delays.add(
      static_cast<std::uint64_t>(with_.loop.read_ns - tally.due_ns[number]));
  seen_[number] = true;
}

} // namespace jindou::bench
