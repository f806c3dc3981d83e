#include "messages/catalog/look_up.hpp"

#include "messages/basics/channel_id.hpp"

namespace jindou {

namespace {

/// The flags and lists of a user are those of the channel (uid, person).
data_owner owner_of_user_flags(std::string_view uid) {
  return data_owner::channel(channel_type::person, uid);
}

data_owners owners_of_channels(const std::vector<channel_key>& all) {
  data_owners res;
  res.reserve(all.size());
  for (const auto& one : all)
    res.push_back(data_owner::channel(one));
  return res;
}

data_owners owners_of_messages(const auto& messages) {
  data_owners res;
  res.reserve(messages.size());
  for (const auto& one : messages)
    res.push_back(data_owner::channel(one.channel));
  return res;
}

} // namespace

look_up::look_up(look_up&& other) noexcept = default;
look_up::~look_up() = default;

data_owner owner_of_subscribers(const channel_key& x) {
  return data_owner::channel(x.type, without_command_suffix(x.id));
}

data_owners owner_of(const fetch_user& x) {
  return {data_owner::user(x.uid), owner_of_user_flags(x.uid)};
}

data_owners owner_of(const fetch_ends& x) {
  return owners_of_channels(x.channels);
}

data_owners owner_of(const fetch_labels& x) {
  return owners_of_channels(x.channels);
}

data_owners owner_of(const fetch_listed_chats& x) {
  data_owners res{data_owner::user(x.uid)};
  for (const auto& one : x.chats)
    res.push_back(data_owner::channel(one.channel));
  return res;
}

data_owners owner_of(const fetch_readable& x) {
  return owners_of_messages(x.messages);
}

data_owners owner_of(const fetch_retries& x) {
  return owners_of_messages(x.messages);
}

data_owners owner_of(const fetch_access& x) {
  data_owners res;
  res.reserve(x.channels.size());
  for (const auto& one : x.channels)
    res.push_back(owner_of_subscribers(one));
  return res;
}

data_owners owner_of(const fetch_reader_ranges& x) {
  data_owners res;
  res.reserve(x.channels.size() + 1);
  res.push_back(data_owner::user(x.uid));
  for (const auto& one : x.channels)
    res.push_back(owner_of_subscribers(one));
  return res;
}

data_owners owner_of(const fetch_named_values& x) {
  if (x.group == 0)
    return data_owner::all();
  return {data_owner::group(x.group)};
}

data_owners owner_of(const log_page_request& x) {
  data_owners res;
  res.reserve(x.page.cursors.size());
  for (const auto& one : x.page.cursors)
    res.push_back(data_owner::group(one.group));
  return res;
}

data_owners owner_of(const browse& x) {
  // The page of a user also says whether it is a system account.
  if (x.what == browse::subject::user)
    return {data_owner::user(x.key.id), owner_of_user_flags(x.key.id),
            owner_of_user_flags(well_known::system_uid)};
  if (x.what == browse::subject::channel || x.what == browse::subject::members)
    return {data_owner::channel(x.key)};
  return data_owner::all();
}

} // namespace jindou
