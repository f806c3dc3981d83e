#include "actors/chat/conversations/api/catch_up/sync_cursor.hpp"
#include "actors/chat/history/api/edits/update_feed.hpp"
#include "actors/chat/search/api/user_search.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/chat/search/search_payload.hpp"
#include "messages/chat/search/search_text.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "messages/chat/users/user_export.hpp"
#include "tests/fuzz/target.hpp"

#include <algorithm>
#include <iterator>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

// The requests, keywords and payloads of a search, the cursors of the update
// feed and of an export, and the values of an erasure job.

namespace jindou::fuzz {

namespace search_and_users_target {
namespace {

using namespace actors::http;

/// Splits the input at its first line break.
std::pair<std::string_view, std::string_view> two_parts(std::string_view x) {
  const auto first = x.substr(0, x.find('\n'));
  return {first, x.substr(std::min(first.size() + 1, x.size()))};
}

void read_keyword_and_text(std::string_view input) {
  const auto [keyword, text] = two_parts(input);
  const auto terms = search::terms_of(keyword);
  const auto plain = search::normalized(text);
  require(std::ranges::none_of(
    plain, [](char c) { return static_cast<unsigned char>(c) < ' '; }));
  const auto html = search::highlighted(text, terms);
  require(!search::has_terms(search::searchable(text), terms)
          || html.find("<mark>") != std::string::npos);
  auto open = false;
  for (auto at = html.find('<'); at != std::string::npos;
       at = html.find('<', at + 1), open = !open)
    require(std::string_view{html}.substr(at).starts_with(open ? "</mark>"
                                                               : "<mark>"));
  require(!open);
}

void read_search_and_payload(std::string_view input) {
  const auto [body, payload] = two_parts(input);
  const auto keys = search::payload_keys("content,name");
  const auto fields
    = search::read_fields(search::with_members(payload, {{"a", "\""}}, keys));
  require(fields && fields->text("a") == "\"");
  require(fields->text("name").find('<') == std::string_view::npos);
  auto request = parse_body(parse_user_search, body);
  if (!request)
    return;
  require(request->query.skip + request->query.limit <= search_depth_max);
  request->query.terms = terms_by_key(*request, keys);
  const channel_key channel{1, "a@b"};
  stored_message message;
  message.body.payload = payload;
  const auto hit = hit_json(*request, keys, {channel, message});
  require(!hit || search::read_fields(*hit).has_value());
}

void read_cursors(std::string_view text) {
  if (const auto x = feed_cursor::parse(text)) {
    const auto again = feed_cursor::parse(x->text());
    require(again && again->text() == x->text());
  }
  if (auto x = sync_cursor::parse(text);
      x && x->check(*x, {1, 0}) == reset_reason::none) {
    x->begin_round({1, 0});
    x->end_round();
    require(sync_cursor::parse(x->text()) == x);
  }
  if (const auto x = parse_export_cursor(text))
    require(parse_export_cursor(to_string(*x)) == x);
}

void read_erasure_value(std::string_view input) {
  const auto [name, value] = two_parts(input);
  std::vector<named_value> all(1);
  all.front().name = name;
  all.front().value = value;
  for (const auto& job : erasure_jobs_in(all)) {
    require(name.starts_with(job.name) && job.removal().size() == 1);
    require(job.round(4) <= erasure_rounds_max);
  }
  require(value.size() >= 8 || finished_erasure_in(value).finished == 0);
}

using reader = void (*)(std::string_view);
constexpr reader readers[]{read_keyword_and_text, read_search_and_payload,
                           read_cursors, read_erasure_value};

void run(byte_span input) {
  const auto [which, rest] = choose(input, std::size(readers));
  readers[which](as_text(rest));
}

inputs seeds() {
  const auto job = std::string{running_erasure_prefix} + erasure_key("u");
  const std::pair<unsigned, std::string> all[]{
    {0, "İs 京大 <\n"
        "<b>İSTANBUL & 北京大学\xff ＩＳ"
          + std::string(300, 'x')},
    {1, R"({"uid":"a","payload":{"content":"hi 中"},"payload_types":[1],)"
        R"("highlights":["payload.content","payload.name"],"page":2,"limit":5})"
        "\n"
        R"({"type":1,"content":"Hi \u4e2d\ud800\u0000","name":["<",{"a":1}]})"},
    {2, feed_cursor{1, 2, 3, 4, 5}.text()},
    {2, sync_cursor{1, 2, 3, {1, 700}, {}, {2, "g"}}.text()},
    {2, to_string(export_cursor{1, 2, 3, 4, {2, "g"}})},
    {3, job + "/17/uid\nu"},
    {3, job + "/17/g2\n" + std::string(32, '\1')},
    {3, job + "/17/n3\n1"}};
  inputs res;
  for (const auto& [which, text] : all)
    res.push_back(chosen(which, as_bytes(text)));
  return res;
}

} // namespace
} // namespace search_and_users_target

const target search_and_users{"search_and_users", search_and_users_target::run,
                              search_and_users_target::seeds};

} // namespace jindou::fuzz
