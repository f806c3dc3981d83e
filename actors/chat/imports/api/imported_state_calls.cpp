#include "actors/chat/imports/api/imported_state_calls.hpp"

#include "actors/chat/users/erasure.hpp"
#include "actors/http/api/content_epoch.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"

#include <algorithm>

namespace jindou::actors::http {

namespace {

/// The users or channels whose queries are in the applier's queue together.
/// Entries that are to be applied wait for them.
constexpr std::size_t states_at_once = 128;

constexpr std::size_t stored_conversations_at_once = 500;

/// The size of a response at which the request is rejected. It is enough for a
/// list of 3,000,000 uids.
constexpr std::size_t state_bytes_max = 96 << 20;

/// Sends all queries to the applier at once.
template <class Query>
waiting<result<std::vector<answer_of<Query>>>>
fetch_together(http_call& call, std::vector<Query> all) {
  call.renew_deadline();
  auto found = co_await call.read_all(std::move(all));
  std::vector<answer_of<Query>> out;
  out.reserve(found.size());
  for (auto& x : found) {
    CO_TRY(x);
    out.push_back(*std::move(x));
  }
  co_return out;
}

/// Appends the further pages to `all`, which is a full first page.
waiting<errc> read_further_pages(http_call& call, const std::string& uid,
                                 std::uint8_t kind,
                                 std::vector<conversation_view>& all) {
  for (auto got = all.size(); got == stored_conversations_at_once;) {
    call.renew_deadline();
    CO_TRY(page,
           co_await read_conversations(call, uid, kind, all.back().channel,
                                       stored_conversations_at_once));
    got = page.size();
    all.insert(all.end(), page.begin(), page.end());
  }
  co_return errc::none;
}

void append_element(std::string& array, const std::string& element) {
  if (array.back() != '[')
    array += ',';
  array += element;
}

std::size_t views_of(const expected_user& x) {
  return std::max<std::size_t>(x.devices.size(), 1);
}

void add_device_queries(const expected_user& x, std::vector<fetch_user>& to) {
  for (std::size_t i = 0; i < views_of(x); ++i)
    to.push_back(
      {x.uid, x.devices.empty() ? -1 : x.devices[i].flag, {}, i == 0});
}

waiting<errc> append_users(http_call& call, std::span<const expected_user> wave,
                           std::string& out) {
  namespace kind = command::conversation_kind;
  std::vector<fetch_user> devices;
  std::vector<fetch_conversations> pages;
  for (const auto& x : wave) {
    add_device_queries(x, devices);
    for (const auto one : {kind::chat, kind::command})
      pages.push_back({x.uid, one, {}, stored_conversations_at_once, {}});
  }
  auto views = co_await fetch_together(call, std::move(devices));
  auto lists = co_await fetch_together(call, std::move(pages));
  CO_TRY(views);
  CO_TRY(lists);
  for (std::size_t i = 0; i < lists->size(); ++i) {
    if ((*lists)[i].size() < stored_conversations_at_once)
      continue;
    const auto e = co_await read_further_pages(
      call, wave[i / 2].uid, static_cast<std::uint8_t>(i % 2), (*lists)[i]);
    if (e != errc::none)
      co_return e;
  }
  std::span<const user_view> left{*views};
  for (std::size_t i = 0; i < wave.size(); ++i) {
    append_element(out, user_state_json(wave[i], left, (*lists)[2 * i],
                                        (*lists)[2 * i + 1]));
    left = left.subspan(views_of(wave[i]));
  }
  co_return errc::none;
}

waiting<errc> append_channels(http_call& call,
                              std::span<const channel_key> wave,
                              std::string& out) {
  std::vector<fetch_channel> all;
  all.reserve(wave.size());
  for (const auto& x : wave)
    all.push_back({x, {}, true});
  CO_TRY(views, co_await fetch_together(call, std::move(all)));
  for (const auto& x : views)
    append_element(out, channel_state_json(x));
  co_return errc::none;
}

waiting<errc> append_histories(http_call& call,
                               std::span<const channel_key> wave,
                               std::string& out) {
  std::vector<conversation_view> all(wave.size());
  for (std::size_t i = 0; i < wave.size(); ++i)
    all[i].channel = wave[i];
  call.renew_deadline();
  CO_TRY(ends, co_await read_ends(call, all));
  for (const auto& x : ends)
    append_element(out, history_state_json(x));
  co_return errc::none;
}

waiting<errc> append_erased(http_call& call, std::span<const std::string> wave,
                            std::string& out) {
  std::vector<fetch_named_values> all;
  for (const auto& uid : wave)
    for (const auto prefix : {running_erasure_prefix, finished_erasure_prefix})
      all.push_back(query_erasure_values(call, prefix, uid));
  CO_TRY(found, co_await fetch_together(call, std::move(all)));
  for (std::size_t i = 0; i < wave.size(); ++i)
    if (!found[(2 * i) + 1].empty()
        || !std::ranges::all_of(erasure_jobs_in(found[2 * i]),
                                &erasure_job::is_leftover))
      append_element(out, json_text(wave[i]));
  co_return errc::none;
}

template <class T>
waiting<errc> append_in_waves(http_call& call, const std::vector<T>& all,
                              waiting<errc> (*append)(http_call&,
                                                      std::span<const T>,
                                                      std::string&),
                              std::string& out) {
  for (std::span left{all}; !left.empty();) {
    const auto wave = left.first(std::min(states_at_once, left.size()));
    left = left.subspan(wave.size());
    if (const auto e = co_await append(call, wave, out); e != errc::none)
      co_return e;
    if (out.size() > state_bytes_max)
      co_return errc::too_large;
  }
  co_return errc::none;
}

} // namespace

waiting<result<std::string>>
read_imported_state(http_call& call, imported_state_request request) {
  call.catch_up_ahead();
  std::string out = R"({"users":[)";
  auto e = co_await append_in_waves(call, request.users, append_users, out);
  out += R"(],"channels":[)";
  if (e == errc::none)
    e = co_await append_in_waves(call, request.channels, append_channels, out);
  out += R"(],"histories":[)";
  if (e == errc::none)
    e = co_await append_in_waves(call, request.histories, append_histories,
                                 out);
  if (e == errc::none && !request.uids.empty()) {
    out += R"(],"erased_uids":[)";
    e = co_await append_in_waves(call, request.uids, append_erased, out);
  }
  if (e != errc::none)
    co_return e;
  CO_TRY(epoch, co_await read_epoch(call));
  out += R"(],"cluster_id":)" + json_text(call.options.cluster_id)
         + R"(,"content_epoch":)" + json_text(std::to_string(epoch));
  if (!call.options.config->auth.whitelist_off_of_person)
    out += R"(,"whitelist_on_of_person":1)";
  co_return out + '}';
}

} // namespace jindou::actors::http
