#include "storage/backup/offsite/stores/local_files.hpp"

#include "storage/backup/base/folders/file_folder.hpp"

#include <cerrno>
#include <span>
#include <unistd.h>

namespace jindou::storage::offsite {

result<std::string> read_next(plain_file& file, std::size_t bytes) {
  std::string res(bytes, '\0');
  const auto n = file.read(std::as_writable_bytes(std::span{res}));
  if (!n)
    return n.error();
  res.resize(*n);
  return res;
}

result<std::string> read_whole_file(const std::string& path,
                                    std::size_t bytes_max) {
  const auto size = size_of_file(path);
  if (!size)
    return size.error();
  if (*size > bytes_max)
    return failure(fault::corrupt, path + " is too large");
  auto file = plain_file::open(path, plain_file::mode::read);
  return file ? read_next(*file, *size) : file.error();
}

result<void> append_to_file(const std::string& path, std::string_view bytes) {
  if (auto done = make_folders_for(path); !done)
    return done;
  auto file
    = plain_file::open(path, size_of_file(path) ? plain_file::mode::append
                                                : plain_file::mode::create);
  return file ? file->write(as_bytes(bytes)) : file.error();
}

} // namespace jindou::storage::offsite
