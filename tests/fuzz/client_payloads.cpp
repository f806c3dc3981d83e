#include "actors/chat/presence/service/watch_command.hpp"
#include "messages/chat/conversations/mentions.hpp"
#include "messages/chat/history/message_details.hpp"
#include "messages/chat/threads/card.hpp"
#include "messages/chat/threads/card_digests.hpp"
#include "messages/chat/threads/quotes.hpp"
#include "messages/chat/threads/reply_claim.hpp"
#include "messages/wire/strict_payload.hpp"
#include "tests/fuzz/target.hpp"

#include <nlohmann/json.hpp>

// The payload of a client's message. If `auth.strict-payloads` accepts it, a
// second JSON parser must not find a forbidden command in it. Its mentions must
// fit into a mention list.

namespace jindou::fuzz {

namespace client_payloads_target {
namespace {

/// Any list that the parser accepts must give valid notices.
void check_watch_list(std::string_view text) {
  namespace watching = actors::watching;
  const auto list = watching::parse_watch_command(text);
  if (!list)
    return;
  require(list->size() <= watching::watch_entries_max);
  for (const auto& [uid, channels] : *list)
    require(nlohmann::json::accept(
      watching::online_status_payload(channels.at(0), uid, {})));
}

void check_card_and_reply(std::string_view text) {
  const auto link = reply_in(text).link;
  require(link.parent_seq != 0 ? link.parent_id != 0
                               : link == command::reply_link{});
  command::append_message card;
  card.flags = command::append_flags::once;
  card.payload = text;
  const auto buttons = buttons_of(card);
  require(!buttons || buttons->size() <= 10);
  require(digests_of_card(card).has_value() == buttons.has_value());
  require(line_flags_of(card) <= command::detail_flags::status_line);
}

void check_quotes(std::string_view text) {
  const auto all = quotes_in(text);
  require(all.size() <= quotes_max);
  const auto emptied = without_quotes(text, all_quotes);
  require(all.empty() == (emptied == text));
  require(reply_in(emptied).link == reply_in(text).link);
}

void run(byte_span input) {
  const auto text = as_text(input);
  check_watch_list(text);
  check_card_and_reply(text);
  check_quotes(text);
  const auto mentions = mentions_in(text).list;
  std::string joined;
  for (const auto uid : split_mentions(mentions))
    joined.append(uid).push_back('\0');
  require(joined == mentions);
  if (wire::check_payload(text, "typing") != wire::payload_check::good)
    return;
  nlohmann::json x;
  try {
    x = nlohmann::json::parse(text);
  } catch (const nlohmann::json::out_of_range&) {
    return; // A number does not fit into a double, which JSON allows.
  } catch (const nlohmann::json::parse_error& e) {
    // JSON also allows an unpaired surrogate.
    return require(std::string_view{e.what()}.find("surrogate") != text.npos);
  }
  require(x.is_object() && x.contains("type"));
  require(x["type"].is_number_unsigned() && x["type"] <= 65'535);
  const bool is_command = x["type"] == 99;
  require(!is_command || (x.contains("cmd") && x["cmd"] == "typing"));
  require(is_command
          == (wire::check_payload(text, "") != wire::payload_check::good));
}

inputs seeds() {
  return {
    bytes_of(R"({"type":1,"content":"你好\n","mention":{"uids":["a"]}})"),
    bytes_of(R"({"type":99,"cmd":"typing","param":{"type":1.5}})"),
    bytes_of(R"({"type":9,"typ\u0065":99,"cmd":"messageEerase"})"),
    bytes_of(R"({"type":99,"cmd":"watchPresence","param":{"channels":)"
             R"([{"channel_id":"g","channel_type":2,"uid":"a"}]}})"),
    bytes_of(R"({"type":1200,"buttons":[{"id":"a","label":"A"},7]})"),
    bytes_of(R"({"choice":"a","reply":{"message_seq":1,"message_id":2}})"),
    bytes_of(R"({"reply":{"message_seq":2,"message_id":"3","payload":)"
             R"({"reply":{"message_seq":1,"from_name":"A"}}}})"),
    bytes_of(R"({"type":98,"cmd":"x","a":[[{"type":99}],null,true]})")};
}

} // namespace
} // namespace client_payloads_target

const target client_payloads{"client_payloads", client_payloads_target::run,
                             client_payloads_target::seeds};

} // namespace jindou::fuzz
