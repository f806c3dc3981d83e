#include "apps/move/file/merge/reader_writer.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

#include <map>
#include <utility>

namespace jindou::moving {

namespace {

/// The limit of /conversation/settings.
constexpr std::size_t muted_chats_max = 2'000;

/// The default of `receipts.members-max`. Only larger chats can lack receipts.
constexpr std::size_t small_chat_members_max = 100;

std::vector<staged_member> readers_of(import_run& run, const chat_plan& x) {
  std::vector<staged_member> res;
  each_staged<staged_member>(
    run.stage, stage_key(stage_kind::position, {x.channel.source}),
    [&res](const staged_member& one) { res.push_back(one); });
  return res;
}

/// Makes the requests to /import/conversations. That call overwrites, so the
/// positions first rise to those of the node.
class position_writer {
public:
  explicit position_writer(import_run& run) : run_(run) {
    // nop
  }

  /// The members of a group get their conversations when they are added.
  void add(const chat_plan& chat, const staged_member& x) {
    if (!has_position(x) && chat.is_group())
      return;
    const auto owner = owner_of_chat(chat);
    if (const auto effect
        = run_.ledger.decide(owner, {fact_key({owner.key, "position", x.uid}),
                                     has_position(x) ? "read positions" : "",
                                     {},
                                     fmt::format("{} {} {}", has_position(x),
                                                 x.read_seq, x.cleared_seq)}))
      rows_.push_back({&chat, x, *effect});
    if (rows_.size() == rows_max)
      flush();
  }

  void flush() {
    in_reading_batches(rows_, [this](std::span<row> some) { raise(some); });
    node_request request{"/import/conversations", {}};
    std::vector<std::string> all;
    for (const auto& [chat, x, effect, is_needed] : std::exchange(rows_, {})) {
      request.effects.push_back(effect);
      auto one = chat->body().text("uid", x.uid);
      if (has_position(x))
        one.number("readed_to_msg_seq", x.read_seq)
          .number("deleted_at_msg_seq", x.cleared_seq);
      if (is_needed)
        all.push_back(one.end());
    }
    request.body
      = wire::json_object{}.array("conversations", all, std::identity{}).end();
    if (!request.effects.empty())
      run_.node.send("read positions", {std::move(request)});
  }

private:
  static constexpr std::size_t rows_max = 2'000;

  struct row {
    const chat_plan* chat;
    staged_member member;
    write_effect effect;
    bool is_needed = true;
  };

  void raise(std::span<row> all) {
    std::vector<row*> asked;
    auto users = json::array();
    for (auto& x : all)
      if (x.chat->stored != 0) {
        asked.push_back(&x);
        users.push_back({{"uid", x.member.uid}});
      }
    if (asked.empty())
      return;
    auto found = run_.node.ask("/import/state", {{"users", users}});
    for (std::size_t i = 0; i < asked.size(); ++i)
      for (const auto& x : field(found["users"][i], "chats"))
        if (channel_in(x) == asked[i]->chat->target)
          raise_to(*asked[i], x);
  }

  static void raise_to(row& x, const json& on_node) {
    auto& to = x.member;
    to.read_seq
      = std::max(to.read_seq, number_in(on_node, "readed_to_msg_seq"));
    to.cleared_seq
      = std::max(to.cleared_seq, number_in(on_node, "deleted_at_msg_seq"));
    x.is_needed = has_position(to);
  }

  import_run& run_;
  std::vector<row> rows_;
};

class settings_writer {
public:
  explicit settings_writer(import_run& run) : run_(run) {
    // nop
  }

  void write(const chat_plan& chat) {
    chat_ = &chat;
    owner_ = owner_of_chat(chat);
    const auto all = readers_of(run_, chat);
    const auto has_receipts
      = all.size() <= small_chat_members_max
        || number_in(run_.node.ask("/channel/receipts", json_of(chat.target)),
                     "too_large")
             == 0;
    for (const auto& x : all) {
      if (has_receipts && x.read_at != 0 && x.read_seq != 0)
        add_receipt(x);
      add_mute(x);
      add_archive(x);
      if (!requests_.empty())
        run_.node.send(owner_.name + " of " + shortened(x.uid),
                       std::exchange(requests_, {}));
    }
  }

private:
  std::optional<write_effect> decide(std::string_view name,
                                     const staged_member& of, fact_wish x) {
    x.key = fact_key({owner_.key, name, of.uid});
    return run_.ledger.decide(owner_, x);
  }

  /// In a list, a mark that the node rejects is no error.
  void add_receipt(const staged_member& x) {
    const auto effect
      = decide("receipt", x, {0, {}, {}, std::to_string(x.read_seq)});
    if (!effect)
      return;
    auto mark = body_about(chat_->named_by(x.uid));
    requests_.push_back(
      {"/message/readed",
       wire::json_object{}
         .text("uid", x.uid)
         .json("channels",
               '[' + mark.number("read_seq", x.read_seq).end() + ']')
         .end(),
       {*effect},
       true});
  }

  void add_setting(const staged_member& x, const char* name, bool is_on,
                   const write_effect& effect) {
    requests_.push_back({"/conversation/settings",
                         body_about(chat_->named_by(x.uid))
                           .text("uid", x.uid)
                           .number(name, is_on ? 1 : 0)
                           .end(),
                         {effect},
                         true});
  }

  void add_mute(const staged_member& x) {
    if (x.is_muted && ++muted_chats_[x.uid] > muted_chats_max)
      return run_.tally.leave_out("mutes beyond 2000 chats of a user");
    if (const auto effect = decide(
          "mute", x, {0, "mutes", "ended mutes", value_of_flag(x.is_muted)}))
      add_setting(x, "mute", x.is_muted, *effect);
  }

  void add_archive(const staged_member& x) {
    const auto was_archived = run_.stage.has_mark(
      member_mark_key(*chat_, x.uid), stage_mark::is_archived);
    fact_wish wish{0, "archived chats", "chats that have left the archive",
                   value_of_flag(x.is_archived)};
    if (x.is_archived && chat_->stored != 0)
      wish.on_node = value_of_flag(was_archived);
    if (const auto effect = decide("archive", x, wish))
      add_setting(x, "archived", x.is_archived, *effect);
    else if (was_archived && chat_->last_seq != chat_->stored)
      add_setting(x, "archived", true, {}); // The new messages have ended it.
  }

  import_run& run_;
  const chat_plan* chat_ = nullptr;
  fact_owner owner_;
  node_requests requests_;
  std::map<std::string, std::size_t> muted_chats_;
};

} // namespace

std::vector<message_place>
joined_places(std::vector<message_place> in_file,
              std::span<const message_place> on_node) {
  auto res = std::move(in_file);
  res.insert(res.end(), on_node.begin(), on_node.end());
  std::ranges::stable_sort(res, {}, &message_place::seq);
  const auto repeats = std::ranges::unique(res, {}, &message_place::seq);
  res.erase(repeats.begin(), repeats.end());
  for (std::size_t i = 1; i < res.size(); ++i)
    res[i].time = std::max(res[i].time, res[i - 1].time);
  return res;
}

void plan_readers(import_run& run, const chat_plan& chat,
                  std::span<const message_place> places) {
  const auto seq_at = [places](std::uint64_t time) {
    const auto i
      = std::ranges::upper_bound(places, time, {}, &message_place::time);
    return i == places.begin() ? 0 : std::prev(i)->seq;
  };
  const auto& of = chat.channel;
  for (auto& x : members_of(run.stage, of).all) {
    if (!run.stage.has_mark(member_mark_key(chat, x.uid),
                            stage_mark::is_member))
      continue;
    x.cleared_seq = seq_at(x.cleared_at);
    if (has_position(x))
      x.read_seq = seq_at(x.read_at != 0 ? x.read_at : UINT64_MAX);
    if (run.stage.find(
          stage_key(stage_kind::mute, {x.uid, of.type + ':' + of.id}))) {
      x.is_muted = true;
      ++run.mutes_read;
    }
    run.stage.add(stage_key(stage_kind::position, {of.source, x.uid}),
                  packed(x));
  }
}

void write_readers(import_run& run, const std::vector<chat_plan>& chats) {
  position_writer positions{run};
  for (const auto& chat : chats)
    for (const auto& x : readers_of(run, chat))
      positions.add(chat, x);
  positions.flush();
  run.node.wait();
  settings_writer settings{run};
  std::uint64_t done = 0;
  for (const auto& chat : chats) {
    settings.write(chat);
    run.progress("settings", ++done, chats.size());
  }
  run.node.wait();
  run.tally.leave_out(
    "mutes of channels that the file lacks, or whose user is no member",
    run.stage.count(stage_key(stage_kind::mute)) - run.mutes_read);
}

} // namespace jindou::moving
