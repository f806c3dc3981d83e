#include "apps/move/file/merge/messages/message_writer.hpp"

#include "apps/move/file/merge/messages/message_batch.hpp"
#include "apps/move/file/merge/messages/message_changes.hpp"
#include "apps/move/file/merge/reader_writer.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

namespace jindou::moving {

namespace {

class chat_messages {
public:
  chat_messages(import_run& run, chat_plan& chat, message_batch& batch)
      : run_(run), chat_(chat), batch_(batch), history_(run, chat) {
    chat.last_seq = chat.stored;
    chat.fits_file = chat.stored == 0;
  }

  void write(const staged_message& x) {
    const auto id = id_of_message(chat_, x.id);
    if (run_.is_erased(x.uid))
      return run_.tally.leave_out("messages of users whom the node has erased");
    if (const auto stored = history_.find(id)) {
      chat_.fits_file = true;
      places_.push_back({x.time, stored->seq});
      return write_changes_of_message(run_, chat_, history_, x, *stored);
    }
    if (run_.record.find(history_.key_of(id)))
      return run_.tally.leave_out("messages that the node has removed");
    if (!history_.takes_messages()) {
      ++after_writes_;
    } else if (x.time / 1'000 < history_.newest_timestamp()) {
      ++too_old_;
    } else {
      places_.push_back({x.time, ++chat_.last_seq});
      batch_.add(chat_, history_, x);
    }
  }

  void finish() {
    write_waiting_pins(run_, chat_, history_);
    name_loss(after_writes_,
              "new messages of chats in which somebody has written",
              "somebody has written there, and history must come first");
    name_loss(too_old_, "messages that are older than the last of their chat",
              "they are older than its last message");
    run_.tally.leave_out("removals of messages that the file no longer has",
                         history_.unlisted());
    if (history_.unlisted() != 0)
      run_.log.note_about("the file lacks imported messages of {}, which stay. "
                          "If Stream has deleted them, call /message/delete",
                          owner_of_chat(chat_).name);
    plan_readers(run_, chat_,
                 joined_places(std::move(places_), history_.earlier_places()));
  }

private:
  void name_loss(std::uint64_t count, std::string_view what,
                 std::string_view why) {
    run_.tally.leave_out(what, count);
    if (count != 0)
      run_.log.fault(
        fmt::format("{} lacks {} of the file's messages, because {}",
                    owner_of_chat(chat_).name, count, why));
  }

  import_run& run_;
  chat_plan& chat_;
  message_batch& batch_;
  chat_history history_;
  std::vector<message_place> places_;
  std::uint64_t after_writes_ = 0;
  std::uint64_t too_old_ = 0;
};

/// A change of the members can have added a system line.
void read_ends_again(import_run& run, std::span<chat_plan> chats) {
  auto keys = json::array();
  for (const auto& x : chats)
    keys.push_back(json_of(x.target));
  auto found = run.node.ask("/import/state", {{"histories", keys}});
  for (std::size_t i = 0; i < chats.size(); ++i)
    chats[i].stored = number_in(found["histories"][i], "message_seq");
}

} // namespace

void write_messages(import_run& run, std::vector<chat_plan>& chats) {
  std::uint64_t done = 0;
  std::uint64_t total = 0;
  for (const auto& x : chats)
    total += x.messages;
  message_batch batch{run};
  in_reading_batches(chats, [&](std::span<chat_plan> some) {
    read_ends_again(run, some);
    for (auto& chat : some) {
      chat_messages out{run, chat, batch};
      each_message(run.stage, chat, [&](const staged_message& x) {
        if (!run.log.stopped())
          out.write(x);
        run.progress("messages", ++done, total);
      });
      out.finish();
    }
  });
  batch.flush();
  run.node.wait();
  run.tally.leave_out("reactions whose message or user is gone, and all but a "
                      "user's newest",
                      run.stage.count(stage_key(stage_kind::reaction))
                        - run.reactions_read);
}

} // namespace jindou::moving
