#include "apps/move/file/merge/messages/message_changes.hpp"

#include <array>
#include <map>

namespace jindou::moving {

namespace {

class message_changes {
public:
  message_changes(import_run& run, const chat_plan& chat, chat_history& history,
                  const staged_message& x, const message_on_node& stored)
      : run_(run),
        chat_(chat),
        history_(history),
        x_(x),
        stored_(stored),
        id_(id_of_message(chat, x.id)),
        owner_(owner_of_chat(chat)),
        content_(content_of(stored)) {
    // nop
  }

  void write() {
    history_.note_listed(id_, stored_);
    remove_further_parts();
    if (x_.is_deleted)
      content_.is_deleted = history_.remove(id_, stored_);
    else
      change_content();
    history_.note_parent(x_, stored_.seq, content_);
    if (!x_.is_deleted && !content_.is_deleted) {
      change_reactions();
      change_pin();
    }
    if (!requests_.empty())
      run_.node.send(owner_.name, std::move(requests_));
  }

  void write_pin(const write_effect& effect) {
    wire::json_object row;
    if (!history_.add_pin(row, x_))
      return;
    run_.node.wait(); // For the removals of pins, which make room.
    import_again(row, {effect});
    run_.node.send(owner_.name, std::move(requests_));
  }

private:
  void remove_further_parts() {
    // Only a message with a file has parts.
    if (is_part(x_)
        || !(content_.file || stored_.payload.contains("attachments")))
      return;
    for (auto number = x_.parts + 1;; ++number) {
      const auto id = id_of_message(chat_, id_of_part(x_.id, number));
      const auto part = history_.find(id);
      if (!part)
        return;
      history_.note_listed(id, *part);
      history_.remove(id, *part);
    }
  }

  /// The node's file is that of the upload, unless the record names another.
  bool has_copy() const {
    const auto last = run_.record.find(history_.key_of(id_, "file"));
    return content_.file && !x_.upload.address.empty()
           && (!last || last == history_.file_of(x_));
  }

  /// After a kill, the record can lack a message that the node has.
  fact assumed_content() const {
    if (stored_.version != "0")
      return {};
    const auto is_same
      = !x_.upload.address.empty() && content_.text.starts_with(x_.text);
    return {0, is_same ? hash_of_value(value_in_file(x_, has_copy())) : 1,
            hash_of_value(content_.value())};
  }

  void change_content() {
    const auto is_copy = has_copy() || run_.files.may_copy(x_.upload.address);
    auto owner = owner_;
    owner.may_change = owner.may_change && !stored_.is_deleted;
    const auto effect = run_.ledger.decide(owner,
                                           {history_.key_of(id_),
                                            row_of_message(x_),
                                            {},
                                            value_in_file(x_, is_copy),
                                            content_.value()},
                                           assumed_content());
    if (effect)
      edit(*effect, is_copy);
    else if (!content_.is_deleted)
      for (const auto& x : details_of_message(run_, x_, content_))
        run_.ledger.note_written(x);
  }

  void edit(write_effect effect, bool is_copy) {
    file_copy file{x_.upload.address, chat_.target, owner_.name};
    if (has_copy())
      file.done = content_.file;
    else if (is_copy)
      run_.files.copy(std::array{&file});
    const auto reply = content_.is_reply ? history_.reply_to(x_.parent) : "";
    auto changed = content_of(x_, file.done);
    changed.is_reply = !reply.empty();
    effect.entry.in_file = hash_of_value(value_in_file(x_, bool{file.done}));
    effect.entry.on_node = hash_of_value(changed.value());
    auto effects = details_of_message(run_, x_, changed);
    effects.push_back(effect);
    // A copy that has failed again changes nothing.
    if (effect.entry.in_file
        == run_.record.find(effect.entry.key).value_or(fact{}).in_file)
      return run_.tally.keep(effect.what);
    if (file.done)
      effects.push_back({{}, history_.file_of(x_)});
    effects.push_back({"edits"});
    content_ = changed;
    requests_.push_back(
      {"/message/update", edit_body(reply), std::move(effects), true});
  }

  std::string edit_body(const std::string& reply) const {
    return chat_.body()
      .text("message_id", std::to_string(id_))
      .text("expected_version", stored_.version)
      .text("expected_content_epoch", run_.epoch)
      .text("request_id", "import-" + stored_.version)
      .base64("payload", payload_of(x_, content_, reply))
      .end();
  }

  /// A stored message takes further reactions and a pin if it is imported
  /// again. That needs no right of their users, who can have left.
  void import_again(const wire::json_object& more,
                    std::vector<write_effect> effects) {
    auto row = more;
    row.number("message_seq", stored_.seq)
      .text("message_idstr", std::to_string(id_))
      .number("timestamp", stored_.timestamp)
      .base64("payload", stored_.payload);
    const auto channel
      = chat_.body().json("messages", '[' + row.end() + ']').end();
    requests_.push_back({"/import/messages",
                         R"({"channels":[)" + channel + "]}",
                         std::move(effects), true});
  }

  void change_reactions() {
    auto is_whole = true;
    std::map<std::string, std::string> on_node;
    std::map<std::string, staged_reaction> wanted;
    for (auto& x : history_.reactions_of(x_, is_whole))
      wanted[x.uid] = std::move(x);
    for (std::size_t i = 0; i < stored_.reactors.size(); ++i) {
      on_node[stored_.reactors[i]] = stored_.emojis[i];
      if (is_whole)
        wanted.try_emplace(stored_.reactors[i]);
    }
    for (const auto& [uid, x] : wanted) {
      fact_wish wish{history_.key_of(id_, "reaction", uid), "reactions",
                     "removed reactions", x.emoji};
      if (stored_.lists_reactions)
        wish.on_node = on_node[uid];
      if (const auto effect = run_.ledger.decide(owner_, wish))
        write_reaction(uid, x, *effect);
    }
  }

  void write_reaction(const std::string& uid, const staged_reaction& x,
                      const write_effect& effect) {
    if (!x.emoji.empty())
      return import_again(wire::json_object{}.json(
                            "reactions", '[' + imported_reaction_json(x) + ']'),
                          {effect});
    requests_.push_back({"/reaction/set",
                         chat_.body()
                           .text("message_id", std::to_string(id_))
                           .text("member_uid", uid)
                           .text("emoji", "")
                           .end(),
                         {effect},
                         true});
  }

  void change_pin() {
    const auto is_pinned = history_.keeps_pin(x_);
    const auto effect = run_.ledger.decide(
      owner_,
      {history_.key_of(id_, "pin"), "pins", "removed pins",
       value_of_flag(is_pinned), value_of_flag(history_.pinned.contains(id_))});
    if (!effect)
      return;
    if (!is_pinned) {
      history_.pinned.erase(id_);
      requests_.push_back({"/message/pin",
                           chat_.body()
                             .text("message_id", std::to_string(id_))
                             .number("pinned", 0)
                             .end(),
                           {*effect},
                           true});
    } else {
      history_.waiting_pins.emplace_back(x_, *effect);
    }
  }

  import_run& run_;
  const chat_plan& chat_;
  chat_history& history_;
  const staged_message& x_;
  const message_on_node& stored_;
  message_id id_;
  fact_owner owner_;
  /// What the node has, with the changes so far.
  shown_content content_;
  node_requests requests_;
};

} // namespace

void write_changes_of_message(import_run& run, const chat_plan& chat,
                              chat_history& history, const staged_message& x,
                              const message_on_node& stored) {
  message_changes{run, chat, history, x, stored}.write();
}

void write_waiting_pins(import_run& run, const chat_plan& chat,
                        chat_history& history) {
  for (const auto& [x, effect] : history.waiting_pins)
    if (const auto stored = history.find(id_of_message(chat, x.id)))
      message_changes{run, chat, history, x, *stored}.write_pin(effect);
}

} // namespace jindou::moving
