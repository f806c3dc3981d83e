#include "apps/move/file/stream_format.hpp"
#include "apps/move/v2/log_entries.hpp"
#include "apps/move/v2/state_file.hpp"
#include "tests/fuzz/target.hpp"

#include <nlohmann/json.hpp>

#include <sstream>

// Fuzzes what jindou-move reads: a file of history, its state file, and the log
// entries of v2. As a log, an input has one entry per line: the command, a
// space and the content.

namespace jindou::fuzz {

namespace move_inputs_target {
namespace {

moving::old_state state_of_log(const std::string& text) {
  moving::old_state res;
  std::istringstream in{text};
  for (std::string name, line; in >> name && std::getline(in, line);) {
    const auto content = moving::json::parse(line, nullptr, false);
    moving::apply_entry(name, content, res);
    require(moving::is_understood(name, content)
            || !moving::is_understood(name, {}));
  }
  res.discover();
  return res;
}

std::string file_of(const moving::old_state& x) {
  std::ostringstream out;
  moving::write_state(x, out);
  return out.str();
}

moving::old_state state_of_file(const std::string& text) {
  std::istringstream in{text};
  return moving::read_state(in);
}

/// Only an input with an item is worth a temporary file.
void check_history(const std::string& text) {
  if (text.find(R"("type")") == std::string::npos)
    return;
  std::istringstream in{text};
  moving::import_tally tally;
  moving::item_stage stage;
  moving::read_items(in, tally, [&](const moving::json& x, const auto& at) {
    moving::stage_item(x, at, stage, tally, 1'800'000'000'000);
  });
  moving::reject_missing_items(stage, tally);
  require(!stage.first_error());
}

void run(byte_span input) {
  const std::string text{as_text(input)};
  check_history(text);
  for (const auto& x : {state_of_log(text), state_of_file(text)}) {
    const auto read = state_of_file(file_of(x));
    require(read.log == x.log && read.used.size() == x.used.size());
    require(read.users == x.users && read.channels == x.channels);
  }
}

inputs seeds() {
  constexpr const char* users
    = R"(CMDAddDevice {"uid":"a","token":"t","device_flag":1})"
      "\n"
      R"(CMDUpdateConversationDeletedAtMsgSeq {"uid":"a","channelId":"g",)"
      R"("channelType":2,"deletedAtMsgSeq":3})"
      "\n"
      R"(CMDAddOrUpdateConversationsBatchIfNotExist [{"uid":"a",)"
      R"("channel_id":"a@b","channel_type":1}])";
  constexpr const char* channels
    = R"(CMDAddSubscribers {"channelId":"g","channelType":2,"uids":["a","b"]})"
      "\n"
      R"(CMDRemoveAllSubscriber {"channelId":"g","channelType":2})"
      "\n"
      R"(CMDUpdateChannelInfo {"channel_id":"g","channel_type":2,"ban":true})"
      "\n"
      R"(CMDChannelClusterConfigSave {"channel_id":"g____cmd","learder_id":1})";
  constexpr const char* history
    = R"([{"type":"message","data":{"id":1,"channel_type":"t","user":"a",)"
      R"("channel_member_ids":["a"],"created_at":"2024-01-01T00:00:00Z",)"
      R"("attachments":[{"url":"http://a"}]}},{"type":"user","item":{}}])";
  constexpr const char* exported
    = R"({"channel":{"id":"c","type":"t","created_by":{"id":"a"}},"messages":)"
      R"([{"id":"m","user":{"id":"a"},"reaction_counts":{"like":2},)"
      R"("latest_reactions":[{"type":"like"}]}],"members":[{"user_id":"a"}]})";
  auto saved = state_of_log(users);
  saved.log = {{7, "1/1"}};
  saved.users["a"].conversations[{2, "g"}] = {1, 2, true, true};
  return {bytes_of(history),        bytes_of(exported),
          bytes_of(users),          bytes_of(channels),
          bytes_of(file_of(saved)), bytes_of(file_of(state_of_log(channels)))};
}

} // namespace
} // namespace move_inputs_target

const target move_inputs{"move_inputs", move_inputs_target::run,
                         move_inputs_target::seeds};

} // namespace jindou::fuzz
