#include "actors/chat/history/api/edits/deletion_list.hpp"

#include "messages/chat/history/revision.hpp"

#include <set>

namespace jindou::actors::http {

deletion_list::deletion_list(const delete_request& request)
    : request_(request) {
  for (const auto& number : request.wanted.client_msg_nos)
    senders_.try_emplace(number);
}

bool deletion_list::is_of_other_sender(const stored_message& x) const {
  return !request_.from_uid.empty() && request_.from_uid != x.body.from_uid;
}

void deletion_list::add(const stored_message& x) {
  if (!is_of_other_sender(x))
    all_.try_emplace(x.seq, deletion_of(x));
}

/// All messages with the number are deleted, or each retry would delete one
/// more. But clients choose their numbers, so a user could copy the number of
/// another user's message and then recall both.
void deletion_list::add_if_numbered(const stored_message& x) {
  auto sender = senders_.find(x.body.client_msg_no);
  if (sender == senders_.end() || is_of_other_sender(x))
    return;
  if (sender->second.empty())
    sender->second = x.body.from_uid;
  ambiguous_ = ambiguous_ || sender->second != x.body.from_uid;
  add(x);
}

std::vector<std::string> deletion_list::streamed_numbers() const {
  std::set<std::string> res;
  for (const auto& [seq, x] : all_)
    if (!x.streamed.empty())
      res.insert(x.streamed);
  return {res.begin(), res.end()};
}

void deletion_list::keep_streams(std::string_view number) {
  for (auto& [seq, deleted] : all_)
    if (deleted.streamed == number)
      deleted.streamed.clear();
}

std::string_view deletion_list::objection() const {
  if (ambiguous_)
    return "several senders have used one of the client_msg_nos, so from_uid "
           "must be given";
  return all_.size() > deletions_max ? "one call deletes at most 1000 messages"
                                     : "";
}

std::vector<command::messages_delete> deletion_list::commands() const {
  std::vector<command::messages_delete> res;
  for (const auto& [seq, x] : all_) {
    if (res.empty()
        || res.back().messages.size() == command::messages_delete::messages_max)
      res.push_back({request_.wanted.channel, {}});
    res.back().messages.push_back(x);
  }
  return res;
}

std::vector<command::deleted_message>
deleted_by(std::span<const command::messages_delete> commands,
           std::span<const command::applied> results) {
  std::vector<command::deleted_message> res;
  for (std::size_t n = 0; n < commands.size(); ++n)
    for (std::size_t i = 0; i < commands[n].messages.size(); ++i)
      if ((results[n].changed >> i & 1U) != 0)
        res.push_back(commands[n].messages[i]);
  return res;
}

} // namespace jindou::actors::http
