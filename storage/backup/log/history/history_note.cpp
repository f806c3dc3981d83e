#include "storage/backup/log/history/history_note.hpp"

#include "messages/basics/try.hpp"
#include "storage/backup/log/log_folder.hpp"
#include "storage/backup/log/segment_reader.hpp"
#include "storage/plain_file.hpp"

#include <array>
#include <cerrno>
#include <unistd.h>

namespace jindou::storage::backup_log {

namespace {

std::string path_of_note(const history_note& x) {
  return x.data_dir + "/backup-history";
}

std::string line_of_note(const history_note& x, const std::string& history) {
  return history + ' ' + std::to_string(x.copied_ms) + '\n';
}

/// Returns "" if there is no file.
result<std::string> text_of_note(const history_note& x) {
  auto file = plain_file::open(path_of_note(x), plain_file::mode::read);
  if (!file && file.error().what == fault::not_found)
    return std::string{};
  TRY(file);
  std::array<std::byte, 64> bytes{};
  TRY(size, file->read(bytes));
  return std::string{as_text(std::span{bytes}.first(size))};
}

std::string history_in_note(const std::string& text) {
  const auto id = text.substr(0, text.find(' '));
  return is_history_id(id) ? id : "";
}

std::string path_of_restore_note(const std::string& data_dir) {
  return data_dir + "/restored-from";
}

} // namespace

result<std::string> history_note::read() const {
  TRY(text, text_of_note(*this));
  const auto id = history_in_note(text);
  return text == line_of_note(*this, id) ? id : "";
}

std::string history_note::last_history() const {
  const auto text = text_of_note(*this);
  return text ? history_in_note(*text) : "";
}

result<void> history_note::write(const std::string& history) const {
  return replace_file(path_of_note(*this), line_of_note(*this, history));
}

/// The file has the format of a segment without a batch.
restore_note restore_note::read(const std::string& data_dir,
                                const std::string& data_uuid) {
  const auto in = segment_reader::open(path_of_restore_note(data_dir));
  if (!in || in->header().data_uuid != data_uuid)
    return {};
  return {in->header().descent, in->header().begun_ms};
}

result<void> restore_note::write(const std::string& data_dir,
                                 const std::string& data_uuid) const {
  ::unlink(path_of_note({data_dir}).c_str());
  const auto frame = frame_of(segment_header{
    {}, 0, data_uuid, restored_ms, {}, history_tally{}, descent});
  return replace_file(path_of_restore_note(data_dir),
                      std::string{segment_magic}.append(as_text(frame)));
}

} // namespace jindou::storage::backup_log
