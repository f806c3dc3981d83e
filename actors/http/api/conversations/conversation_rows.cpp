#include "actors/http/api/conversations/conversation_rows.hpp"

#include "actors/http/api/conversations/large_conversation.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/reactions/shown_reactions.hpp"
#include "actors/http/api/streams/stream_calls.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/node_api/social_reads.hpp"

#include <algorithm>
#include <span>
#include <utility>

namespace jindou::actors::http {

namespace {

/// Text of one answer: beyond it conversations show no messages.
constexpr std::size_t messages_bytes_max = 64 << 20;

/// Histories of messages to be shown that are read at once.
constexpr std::size_t histories_at_once = 16;

/// Reads what decides on each of them.
waiting<result<std::vector<history>>>
read_wave(http_call& call, std::string_view uid,
          std::span<const shown_conversation> wave, empty_rows empty) {
  std::vector<history_range> ranges;
  for (const auto& x : wave) {
    ranges.push_back(deciding_range(uid, x.of, x.last, x.show.count));
    ranges.back().with_reaction_state = true;
  }
  auto found = co_await read_applied_all(call, ranges);
  std::vector<history> out;
  for (std::size_t i = 0; i < found.size(); ++i) {
    if (!found[i] && found[i].error() == errc::too_large)
      found[i] = co_await read_what_fits(call, ranges[i], read_applied);
    if (!found[i]
        && (empty == empty_rows::kept_or_error || !is_down(found[i].error())))
      co_return found[i].error();
    out.push_back(found[i] ? *std::move(found[i]) : history{});
    // A range that ends at 0 has no end, but the caller saw no message.
    if (wave[i].last == 0 && empty == empty_rows::kept_or_error)
      out.back() = {};
  }
  co_return out;
}

/// Adds the members of a catch-up to the row with which `out` ends.
void add_changes(const shown_conversation& x, const history& found,
                 std::string& out) {
  out.back() = ',';
  out.append(json_object{}
               .number("hidden_to_seq", found.hidden_to)
               .number("deleted_to_seq", x.of.deleted_at)
               .members_of(x.changes)
               .end(),
             1);
}

/// Adds the settings that are not 0 or empty to the row with which `out` ends.
void add_settings(const settings_by_channel& all, const channel_key& channel,
                  std::string& out) {
  const auto found = all.find(channel);
  if (found == all.end())
    return;
  const auto& x = found->second;
  out.pop_back();
  if (x.mute)
    out += R"(,"mute":1)";
  if (x.stick)
    out += R"(,"stick":1)";
  if (!x.draft.empty())
    out.append(R"(,"draft":)").append(json_text(x.draft));
  out += '}';
}

/// Adds `reaction_seq` and `mentions` to the row with which `out` ends.
waiting<errc> add_reaction_state(http_call& call, std::string_view uid,
                                 const conversation_view& of,
                                 const history& found, std::string& out) {
  const auto mentions
    = co_await read_mentions(call, std::string{uid}, of, found);
  if (!mentions)
    co_return mentions.error();
  out.pop_back();
  if (found.last_reaction != 0)
    out.append(R"(,"reaction_seq":)")
      .append(std::to_string(found.last_reaction));
  if (!mentions->empty())
    out.append(R"(,"mentions":)").append(*mentions);
  out += '}';
  co_return errc::none;
}

waiting<errc> add_element(http_call& call, std::string_view uid,
                          const shown_conversation& x, const history& found,
                          std::string& out) {
  auto show = x.show;
  if (out.size()
      > scaled_to_memory(messages_bytes_max, call.options.memory->limit()))
    show.count = 0;
  auto shown = std::span{found.messages}.last(
    std::min<std::size_t>(show.count, found.messages.size()));
  auto streams = co_await read_streams(call, x.of.channel, shown);
  if (!streams)
    co_return streams.error();
  if (found.last_reaction != 0)
    if (auto done = co_await add_reactions(call, x.of.channel, shown, *streams);
        !done)
      co_return done.error();
  out += out.size() > 1 ? "," : "";
  if (is_large_conversation(shown)) {
    large_conversation all{std::string{uid}, x.of, found, show,
                           *std::move(streams)};
    const auto e
      = co_await append_large_conversation(call, std::move(all), out);
    if (e != errc::none)
      co_return e;
  } else {
    out += conversation_json(uid, x.of, found, show, *streams);
  }
  if (!x.changes.empty())
    add_changes(x, found, out);
  if (found.last_reaction == 0 && found.last_mention == 0)
    co_return errc::none;
  co_return co_await add_reaction_state(call, uid, x.of, found, out);
}

} // namespace

waiting<result<std::string>>
conversation_rows(http_call& call, std::string uid,
                  std::vector<shown_conversation> all, empty_rows empty) {
  std::vector<channel_key> channels(all.size());
  std::ranges::transform(all, channels.begin(),
                         [](const auto& x) { return x.of.channel; });
  const auto settings = co_await read_settings(call, uid, std::move(channels));
  if (!settings)
    co_return settings.error();
  std::string out = "[";
  std::span<const shown_conversation> left{all};
  while (!left.empty()) {
    auto wave = left.first(std::min(histories_at_once, left.size()));
    left = left.subspan(wave.size());
    call.renew_deadline();
    auto found = co_await read_wave(call, uid, wave, empty);
    if (!found)
      co_return found.error();
    for (std::size_t i = 0; i < wave.size(); ++i) {
      const auto& one = (*found)[i];
      if (one.messages.empty() && one.missing.empty()
          && empty == empty_rows::dropped)
        continue; // of a group that is down
      auto e = co_await add_element(call, uid, wave[i], one, out);
      if (e != errc::none)
        co_return e;
      add_settings(*settings, wave[i].of.channel, out);
    }
  }
  out += ']';
  co_return out;
}

} // namespace jindou::actors::http
