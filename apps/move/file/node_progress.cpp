#include "apps/move/file/node_progress.hpp"

#include "apps/exit_code.hpp"
#include "apps/move/file/item_fields.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <map>
#include <span>

namespace jindou::moving {

namespace {

/// The response has the members of each group too.
constexpr std::size_t chats_per_state_request = 100;

/// Any of them can have been deleted since its import.
constexpr message_seq compared_messages = 20;

class progress_reader {
public:
  progress_reader(api_client& node, report& log, item_stage& stage)
      : node_(node), log_(log), stage_(stage) {
    // nop
  }

  void read_ends(std::span<chat_plan> chats) {
    json body{{"histories", json::array()}, {"channels", json::array()}};
    std::vector<chat_plan*> closing;
    for (auto& x : chats) {
      body["histories"].push_back(json_of(x.target));
      if (x.channel.is_frozen || x.channel.is_closed) {
        body["channels"].push_back(json_of(x.target));
        closing.push_back(&x);
      }
    }
    const auto found = ask("/import/state", body);
    const auto& ends = field(found, "histories");
    const auto& flags = field(found, "channels");
    for (std::size_t i = 0; i < std::min(chats.size(), ends.size()); ++i)
      chats[i].stored = number_in(ends[i], "message_seq");
    for (std::size_t i = 0; i < std::min(closing.size(), flags.size()); ++i)
      closing[i]->is_frozen_in_node = number_in(flags[i], "frozen") == 1;
  }

  /// Compares the newest messages that the file and the node both have.
  bool has_other_messages(const chat_plan& x) {
    const auto last = std::min(x.stored, x.messages);
    if (last == 0)
      return false;
    std::map<message_seq, message_id> ids;
    auto body = json_of(x.target);
    each_message(stage_, x, [&](message_seq seq, const staged_message& one) {
      if (seq <= last && seq + compared_messages > last) {
        ids[seq] = id_of_message(x, seq, one);
        body["message_seqs"].push_back(seq);
      }
    });
    const auto found = ask("/messages", body);
    const auto& all = field(found, "messages");
    return std::any_of(all.begin(), all.end(), [&ids](const json& one) {
      return ids[number_in(one, "message_seq")] != number_in(one, "message_id");
    });
  }

private:
  json ask(const std::string& path, const json& body) {
    auto res = node_.post(path, body);
    if (res)
      return *std::move(res);
    log_.stop(exit_code::failed,
              res.error().text + "; is --to the API port of jindou?");
    return {};
  }

  api_client& node_;
  report& log_;
  item_stage& stage_;
};

} // namespace

void read_node_progress(api_client& node, report& log, item_stage& stage,
                        std::vector<chat_plan>& chats, import_tally& tally) {
  progress_reader reader{node, log, stage};
  for (std::size_t i = 0; i < chats.size(); i += chats_per_state_request)
    reader.read_ends(std::span{chats}.subspan(
      i, std::min(chats_per_state_request, chats.size() - i)));
  for (const auto& x : chats) {
    if (reader.has_other_messages(x))
      tally.reject(
        x.channel.line,
        "the chat " + in_quotes(x.target.id)
          + " has other messages in jindou, and history must come first. "
            "Give the channel another id, or remove it from the file");
    else if (x.stored > x.messages)
      log.note_about("users have written to {}, so this run has not changed it",
                     name_of(x.target));
  }
}

} // namespace jindou::moving
