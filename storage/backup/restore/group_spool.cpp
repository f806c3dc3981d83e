#include "storage/backup/restore/group_spool.hpp"

#include "messages/basics/little_endian.hpp"
#include "messages/basics/try.hpp"
#include "storage/plain_file.hpp"

#include <cerrno>
#include <unistd.h>
#include <utility>

namespace jindou::storage::backup_log {

namespace {

/// Each item begins with the size of its record. A digest has 0 there.
constexpr std::size_t spooled_head_bytes = sizeof(std::uint32_t);
constexpr std::size_t spooled_digest_bytes = 2 * sizeof(std::uint64_t);

} // namespace

group_spool::group_spool(std::string dir, std::size_t groups)
    : dir_(std::move(dir)), queues_(groups) {
  // nop
}

std::string group_spool::path_of(group_id group, std::uint64_t file) const {
  return dir_ + "/spool-" + std::to_string(group) + '-' + std::to_string(file);
}

result<void> group_spool::add(const entry_run& run) {
  for (const auto& rec : run.records)
    TRY(append(run.group, static_cast<std::uint32_t>(rec.size()), rec.span()));
  return {};
}

result<void> group_spool::add(const state_digest& x) {
  if (x.group >= queues_.size())
    return {};
  byte_vector content;
  append_le<std::uint64_t>(content, x.index);
  append_le<std::uint64_t>(content, x.digest);
  return append(x.group, 0, content);
}

result<void> group_spool::append(group_id group, std::uint32_t size,
                                 byte_span content) {
  auto& to = queues_[group];
  append_le(to.buffer, size);
  to.buffer.insert(to.buffer.end(), content.begin(), content.end());
  bytes_ += spooled_head_bytes + content.size();
  if (to.buffer.size() < buffer_bytes)
    return {};
  const auto is_new = to.last_bytes >= file_bytes;
  to.end_file += is_new ? 1 : 0;
  to.last_bytes = (is_new ? 0 : to.last_bytes) + to.buffer.size();
  TRY(file, plain_file::open(path_of(group, to.end_file - 1),
                             is_new ? plain_file::mode::create
                                    : plain_file::mode::append));
  return file.write(std::exchange(to.buffer, {}));
}

bool group_spool::has(group_id group) const {
  const auto& x = queues_[group];
  return x.first_file < x.end_file || !x.buffer.empty();
}

result<byte_vector> group_spool::take_bytes(group_id group) {
  auto& from = queues_[group];
  if (from.first_file == from.end_file)
    return std::exchange(from.buffer, {});
  const auto path = path_of(group, from.first_file++);
  TRY(file, plain_file::open(path, plain_file::mode::read));
  TRY(size, file.size());
  byte_vector res(size);
  TRY(file.read(res));
  if (::unlink(path.c_str()) != 0)
    return system_error(errno, "remove " + path);
  return res;
}

result<void> group_spool::take_some(group_id group, const visitor& visit) {
  TRY(all, take_bytes(group));
  bytes_ -= all.size();
  for (le_reader from{all}; from.left() != 0;) {
    const auto size = from.number<std::uint32_t>();
    const auto content = from.take(size == 0 ? spooled_digest_bytes : size);
    if (!from.good())
      return error{fault::io, 0, 0, "a temporary file of the restore is short"};
    le_reader fields{content};
    TRY(size != 0 ? visit.entry(content)
                  : visit.digest({group, fields.number<std::uint64_t>(),
                                  fields.number<std::uint64_t>()}));
  }
  return {};
}

} // namespace jindou::storage::backup_log
