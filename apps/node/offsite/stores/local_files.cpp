#include "apps/node/offsite/stores/local_files.hpp"

#include "storage/copies/file_folder.hpp"

#include <cerrno>
#include <cstdio>
#include <span>
#include <unistd.h>

namespace jindou::app::offsite {

result<std::string> read_next(storage::plain_file& file, std::size_t bytes) {
  std::string res(bytes, '\0');
  std::size_t filled = 0;
  while (filled < bytes) {
    const auto n
      = file.read(std::as_writable_bytes(std::span{res}).subspan(filled));
    if (!n)
      return n.error();
    if (*n == 0)
      break;
    filled += *n;
  }
  res.resize(filled);
  return res;
}

result<std::string> read_whole_file(const std::string& path,
                                    std::size_t bytes_max) {
  const auto size = storage::size_of_file(path);
  if (!size)
    return size.error();
  if (*size > bytes_max)
    return failure(fault::corrupt, path + " is too large");
  auto file = storage::plain_file::open(path, storage::plain_file::mode::read);
  return file ? read_next(*file, *size) : file.error();
}

result<void> replace_whole_file(const std::string& path,
                                std::string_view body) {
  const auto draft = path + ".new";
  ::unlink(draft.c_str());
  auto file
    = storage::plain_file::open(draft, storage::plain_file::mode::create);
  auto done = file ? file->write(as_bytes(body)) : file.error();
  if (done)
    done = file->sync();
  if (done && std::rename(draft.c_str(), path.c_str()) != 0)
    done = storage::system_error(errno, "rename " + draft);
  ::unlink(draft.c_str());
  return done ? storage::sync_folder(path.substr(0, path.rfind('/'))) : done;
}

result<void> append_to_file(const std::string& path, std::string_view bytes) {
  using storage::plain_file;
  if (auto done = storage::make_folders_for(path); !done)
    return done;
  auto file = plain_file::open(path, storage::size_of_file(path)
                                       ? plain_file::mode::append
                                       : plain_file::mode::create);
  return file ? file->write(as_bytes(bytes)) : file.error();
}

} // namespace jindou::app::offsite
