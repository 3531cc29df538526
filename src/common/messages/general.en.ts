/** The system error codes that have a translation. */
type FileErrorCode =
  'ENOENT' | 'EACCES' | 'EPERM' | 'EROFS' | 'ENOSPC' | 'EDQUOT' | 'EISDIR' | 'ENOTDIR' | 'ENAMETOOLONG' | 'EADDRINUSE';

/** Errors about files. Callers escape the names that they pass. */
export const en = {
  fileErrors: {
    ENOENT: 'there is no such file or folder',
    EACCES: 'permission denied',
    EPERM: 'permission denied',
    EROFS: 'the file system is read-only',
    ENOSPC: 'no space is left on the device',
    EDQUOT: 'the disk quota is exceeded',
    EISDIR: 'it is a folder',
    ENOTDIR: 'a part of the path is not a folder',
    ENAMETOOLONG: 'the name is too long',
    EADDRINUSE: 'it is in use',
  } satisfies Record<FileErrorCode, string>,
  cannotRead: (name: string, reason: string) => `${name} cannot be read: ${reason}`,
  cannotWrite: (name: string, reason: string) => `${name} cannot be written: ${reason}`,
};
